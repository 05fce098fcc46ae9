package io.doudou.cli.change;

import static java.util.stream.Collectors.joining;

import io.doudou.codec.tree.Json;
import io.doudou.contract.Section;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The running nodes of one version of a program.
 *
 * @param nodes their answers
 * @param sections the contracts that they were built with
 */
record RunningProgram(List<Json> nodes, List<Section> sections) {

    /** A queue of a topic; its name is empty for a subscription without a queue. */
    record Queue(String topic, String name) {
        static Queue of(Json json) {
            var name = json.at("queue").text();
            return new Queue(json.at("topic").text(), name.startsWith(":") ? "" : name);
        }

        @Override
        public String toString() {
            return name.isEmpty() ? topic : topic + "/" + name;
        }
    }

    /** Such as {@code billing 1.4 (3 nodes)}. */
    String title() {
        var names =
                all("services")
                        .map(it -> (it.at("name").text() + " " + it.at("version").text()).strip());
        return names.distinct().collect(joining(", "))
                + " ("
                + Report.count(nodes.size(), "node")
                + ")";
    }

    /** The names under which it is registered. */
    List<String> names() {
        return all("services").map(it -> it.at("name").text()).distinct().toList();
    }

    /** Whether it has the main class of the candidate. */
    boolean hasMain() {
        return holds("hasMain");
    }

    /** Whether it says that it has no callers over gRPC or go-micro. */
    boolean isHttpOnly() {
        return holds("httpOnly");
    }

    /** Whether it forwards the requests of others. */
    boolean isGateway() {
        return holds("gateway");
    }

    /** Whether it knows what it calls and publishes. */
    boolean isRecording() {
        return holds("recording");
    }

    /** Whether its broker and its outboxes have listed their queues in time. */
    boolean hasQueues() {
        return holds("hasQueues");
    }

    List<Section> served() {
        var interfaces = texts("serves");
        return Sections.ofKind(sections, Section.Kind.SERVICE).stream()
                .filter(it -> interfaces.contains(it.javaName()))
                .toList();
    }

    List<String> called() {
        return texts("calls");
    }

    List<String> published() {
        return texts("publishes");
    }

    List<Queue> subscriptions() {
        return all("subscribes").map(Queue::of).distinct().toList();
    }

    List<Queue> subscriptions(String topic) {
        return subscriptions().stream().filter(it -> it.topic().equals(topic)).toList();
    }

    /** The queues that it serves or keeps in an outbox. */
    List<Queue> queues() {
        return all("queues").map(Queue::of).distinct().toList();
    }

    /** Its nodes count the same events; empty if the broker does not tell. */
    OptionalLong backlog(Queue queue) {
        return all("queues")
                .filter(it -> Queue.of(it).equals(queue))
                .map(it -> it.at("backlog").text())
                .filter(count -> count.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .max();
    }

    private boolean holds(String member) {
        return nodes.stream().allMatch(node -> node.at(member).isTrue());
    }

    private List<String> texts(String member) {
        return all(member).map(Json::text).distinct().toList();
    }

    private Stream<Json> all(String member) {
        return nodes.stream().flatMap(node -> node.at(member).elements().stream());
    }
}
