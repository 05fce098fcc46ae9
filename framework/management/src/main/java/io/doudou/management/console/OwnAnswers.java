package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.Surface;
import io.doudou.management.recording.Recording;
import io.doudou.registry.Node;
import io.doudou.release.Release;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Answers a question for this node alone. The caller has checked the rights. Thread-safe. */
final class OwnAnswers {

    private static final System.Logger LOG = System.getLogger(OwnAnswers.class.getName());

    private final Surface.Mounted application;
    private final OwnPages pages;
    private final Tickets tickets;

    /** Null in a runtime without the Flight Recorder. */
    private final @Nullable Profiler profiler;

    private final Recording recording;
    private final OwnState state;
    private final ContractView contracts;
    private final Optional<TemporaryLevels> levels;

    OwnAnswers(
            Surface.Mounted application,
            ConsoleSettings settings,
            OwnPages pages,
            Tickets tickets,
            Ticker ticker) {
        this.application = application;
        this.pages = pages;
        this.tickets = tickets;
        this.profiler =
                ModuleLayer.boot().findModule("jdk.jfr").isPresent() ? new Profiler(ticker) : null;
        this.recording = Recording.of(application);
        this.state = new OwnState(application, settings, recording, pages, ticker);
        this.contracts =
                new ContractView(
                        application,
                        recording,
                        new Refreshed<>(pages::queues, ticker),
                        settings.peerTimeout().dividedBy(2));
        this.levels = application.logLevels().map(each -> new TemporaryLevels(each, ticker));
    }

    /** The id of this node; if it registers no service, it has no address to go by. */
    String node() {
        return registered()
                .map(it -> Peer.id(it.address()).orElse(it.id()))
                .orElseGet(() -> "node-" + tickets.instance().substring(0, 8));
    }

    private Optional<Node> registered() {
        return application.announced().stream().flatMap(each -> each.nodes().stream()).findFirst();
    }

    /** The answer, with a {@code content} or a {@code fault}. */
    Json to(Question question) throws InterruptedException {
        var answer = about();
        try {
            return answer.put("content", content(question));
        } catch (Fault fault) {
            return answer.put("fault", fault(fault.status(), fault.code(), fault.summary()));
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception unexpected) {
            LOG.log(System.Logger.Level.ERROR, "cannot answer " + question.kind(), unexpected);
            return answer.put("fault", fault(502, "", node() + " has failed; see its log."));
        }
    }

    private static Json fault(int status, String code, String detail) {
        return Json.object().put("status", status).put("code", code).put("detail", detail);
    }

    private Json.Members about() {
        var versions = new LinkedHashMap<String, String>();
        application.announced().forEach(each -> versions.put(each.name(), each.version()));
        recording.services().forEach(each -> versions.putIfAbsent(each.name(), ""));
        var services = new ArrayList<Json>();
        versions.forEach((name, version) ->
                services.add(Json.object().put("name", name).put("version", version)));
        var metadata = registered().map(Node::metadata).orElse(Map.of());
        return Json.object()
                .put("node", node())
                .put("instance", tickets.instance())
                .put("ticket", tickets.issue())
                .put("services", services)
                .putIfNotEmpty("address", registered().map(Node::address).orElse(""))
                .put("gateway", "true".equals(metadata.get("gateway")))
                .put("recording", recording.isOn())
                .put("runtime", "java " + System.getProperty("java.version"))
                .put("framework", Release.CURRENT.id());
    }

    private Json content(Question question) throws Exception {
        return switch (question.kind()) {
            case ABOUT -> Json.object();
            case MAP -> state.map();
            case SERVICE -> service(question);
            case DOCUMENT -> pages.document(declaredName(question.text("service")));
            case SETTINGS -> SettingsView.ofNode(application);
            case CONTRACTS -> contracts.ofNode(question.text("main"));
            case TRACES -> TraceList.ofNode(recording, question.arguments());
            case TRACE -> SpanJson.ofNode(recording.trace(question.text("id")));
            case DEAD_LETTERS -> pages.deadLetters(question.text("query"));
            case PROGRESS -> pages.progress(question.text("query"));
            case REPLAY -> pages.replay(question.text("query"));
            case LOG_LEVEL -> changeLevel(question);
            case THREADS -> ThreadDump.take();
            case PROFILE -> profile();
        };
    }

    private Json profile() throws IOException, InterruptedException {
        if (profiler == null) {
            throw new Fault(
                    409,
                    "console.no-recorder",
                    "The node's Java runtime lacks the module jdk.jfr.");
        }
        return profiler.record();
    }

    private Json service(Question question) throws InterruptedException, IOException {
        var name = question.text("service");
        if (question.arguments().at("history").isTrue()) {
            return HistoryView.ofNode(recording, name);
        }
        var json = state.service(name, question.isTrusted());
        levels.ifPresent(each -> json.put("logLevel", each.state()));
        var declared = declaredName(name);
        for (var routes : application.services()) {
            if (routes.service().equals(declared)) {
                try (var document = routes.document(".openapi.json").orElse(null)) {
                    json.put("hasDocument", document != null || json.at("hasDocument").isTrue());
                }
            }
        }
        return json;
    }

    /** {@code GDD_SERVICE_NAME} registers the only service of a program under another name. */
    private String declaredName(String registered) {
        var served = application.services();
        var isOwn = application.announced().stream().anyMatch(it -> it.name().equals(registered));
        return isOwn && served.size() == 1 ? served.getFirst().service() : registered;
    }

    private Json changeLevel(Question question) {
        long seconds = Untrusted.number(question.arguments(), "seconds");
        levels.orElseThrow(() -> new Fault(409, "console.log-level", "Its log levels are fixed."))
                .set(
                        Untrusted.name(question.arguments(), "logger"),
                        question.text("level"),
                        Duration.ofSeconds(Math.clamp(seconds, 1, TemporaryLevels.SECONDS_MAX)));
        return Json.object();
    }
}
