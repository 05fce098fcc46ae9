package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.http.Surface;
import io.doudou.management.recording.Edge;
import io.doudou.management.recording.Recording;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Says which contracts a node was built with, and what it serves, calls, publishes and receives.
 * Nothing is read before the first question. Thread-safe.
 */
final class ContractView {
    private final Surface.Mounted application;
    private final Recording recording;
    private final Refreshed<Json> queues;
    private final Duration waitMax;

    // Guarded by this.
    private @Nullable List<String> texts;

    ContractView(
            Surface.Mounted application,
            Recording recording,
            Refreshed<Json> queues,
            Duration waitMax) {
        this.application = application;
        this.recording = recording;
        this.queues = queues;
        this.waitMax = waitMax;
    }

    /** Joins the answers of all nodes, which refer to each distinct contract by its index. */
    static Json of(Gathered all) {
        var indexes = new LinkedHashMap<String, String>();
        var nodes =
                all.answers().stream()
                        .filter(each -> each.fault().isEmpty())
                        .map(each -> node(each, indexes))
                        .toList();
        return Json.object()
                .put("nodes", nodes)
                .put("contracts", Json.texts(List.copyOf(indexes.keySet())));
    }

    private static Json node(Answer answer, Map<String, String> indexes) {
        var content = answer.content();
        var own =
                content.at("contracts").elements().stream()
                        .map(text ->
                                indexes.computeIfAbsent(
                                        text.text(), _ -> String.valueOf(indexes.size())))
                        .toList();
        var node =
                Untrusted.copy(content, "hasMain", "recording", "hasQueues", "httpOnly")
                        .put("node", answer.node())
                        .put("gateway", answer.json().at("gateway").isTrue())
                        .put("contracts", Json.texts(own));
        node.put("services", Untrusted.copyEach(answer.json(), "services", "name", "version"));
        node.put("queues", Untrusted.copyEach(content, "queues", "queue", "topic", "backlog"));
        node.put("subscribes", Untrusted.copyEach(content, "subscribes", "queue", "topic"));
        for (var name : List.of("serves", "calls", "publishes")) {
            node.put(
                    name,
                    Json.texts(Untrusted.list(content, name).stream().map(Json::text).toList()));
        }
        return node;
    }

    /**
     * The answer of this node.
     *
     * @param mainClass that of the program that is to be deployed
     */
    Json ofNode(String mainClass) throws IOException, InterruptedException {
        var _ = queues.refresh();
        var main = mainClass.replace('.', '/') + ".class";
        var served = application.services().stream().map(it -> it.contract().getName());
        var json = Json.object().put("contracts", Json.texts(texts()));
        json.put("hasMain", loaders().stream().anyMatch(it -> it.getResource(main) != null));
        json.put("recording", recording.isOn());
        json.put("httpOnly", isHttpOnly());
        json.put("serves", Json.texts(served.toList()));
        json.put("calls", Json.texts(targets(Edge.Kind.CALL, Edge.Kind.OUTSIDE)));
        json.put("publishes", Json.texts(targets(Edge.Kind.PUBLICATION)));
        json.put(
                "subscribes",
                application.subscriptions().stream().map(ContractView::subscription).toList());
        queues.get(waitMax)
                .ifPresent(all ->
                        json.put("hasQueues", true)
                                .put(
                                        "queues",
                                        Untrusted.copyEach(
                                                all, "queues", "queue", "topic", "backlog")));
        return json;
    }

    /** Whether no caller can reach a method by its procedure. */
    private boolean isHttpOnly() {
        var settings = application.settings();
        return settings.text("GDD_PROTOCOLS").orElse("all").equals("http")
                && settings.text("GDD_TRANSPORT").orElse("http").equals("http");
    }

    private synchronized List<String> texts() throws IOException {
        if (texts == null) {
            texts = ContractTexts.of(loaders());
        }
        return texts;
    }

    private List<ClassLoader> loaders() {
        var ofServices = application.services().stream().map(it -> it.contract().getClassLoader());
        var usual =
                Stream.of(
                        Thread.currentThread().getContextClassLoader(),
                        ClassLoader.getSystemClassLoader());
        return Stream.concat(ofServices, usual).filter(Objects::nonNull).distinct().toList();
    }

    private List<String> targets(Edge.Kind... kinds) {
        return recording.edges().stream()
                .filter(edge -> List.of(kinds).contains(edge.kind()))
                .map(Edge::to)
                .distinct()
                .sorted()
                .toList();
    }

    private static Json subscription(Surface.Subscribed subscribed) {
        return Json.object()
                .put("topic", subscribed.subscription().topic())
                .put("queue", subscribed.queue().orElse(""));
    }
}
