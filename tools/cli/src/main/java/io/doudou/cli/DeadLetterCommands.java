package io.doudou.cli;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.events.EventTables;
import io.doudou.cli.events.ManagementClient;
import io.doudou.cli.project.Failure;
import io.doudou.codec.tree.Json;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The commands below {@code doudou events}, each about one queue. */
final class DeadLetterCommands {

    private DeadLetterCommands() {}

    /** A command about one queue. */
    abstract static class OfQueue implements Runnable {

        final CommandContext context;
        final NodeOptions node;

        @Parameters(index = "0", paramLabel = "QUEUE", description = "As 'doudou events' lists it.")
        String queue = "";

        @Option(
                names = "--topic",
                paramLabel = "TOPIC",
                description = "Only this topic of the queue.")
        private Optional<String> topic = Optional.empty();

        /** Chosen once, so that the progress of a change comes from the node that makes it. */
        private Optional<ManagementClient> client = Optional.empty();

        OfQueue(CommandContext context, NodeOptions node) {
            this.context = context;
            this.node = node;
        }

        final Json send(String method, String path, List<Map.Entry<String, String>> more) {
            return sendTo(method, "/dead-letters" + path, more);
        }

        final Json sendTo(String method, String path, List<Map.Entry<String, String>> more) {
            var query = new ArrayList<>(more);
            query.add(Map.entry("queue", queue));
            topic.ifPresent(name -> query.add(Map.entry("topic", name)));
            client = client.or(() -> Optional.of(chooseClient()));
            return client.orElseThrow().send(method, path, query);
        }

        private ManagementClient chooseClient() {
            return RunQueues.of(context, node)
                    .map(run -> run.clientOf(queue, topic))
                    .orElseGet(() -> node.client(context));
        }

        final void print(Json response, Runnable forPeople) {
            node.print(context.terminal(), response, forPeople);
        }

        /** Only the receiver can tell whether an old event overwrites a newer state. */
        final void warnOfOrder(List<Json> letters) {
            if (letters.stream().anyMatch(it -> it.has("key") && !it.at("key").text().isEmpty())) {
                context.terminal()
                        .warning(
                                "a replayed event comes after the later events of its key, and may"
                                        + " overwrite them; check the rows of these keys");
            }
        }

        final Failure noSuchLetter(String id) {
            return new Failure(queue + " has no dead letter " + Printable.of(id));
        }
    }

    @Command(name = "list", header = "List the dead letters of a queue, oldest first.")
    static final class Listing extends OfQueue {

        @Option(
                names = "--max",
                paramLabel = "COUNT",
                description = "The maximum number to list. Default: 50.")
        private int max = 50;

        Listing(CommandContext context, NodeOptions node) {
            super(context, node);
        }

        @Override
        public void run() {
            var response = send("GET", "", List.of(Map.entry("max", Integer.toString(max))));
            var letters = response.at("deadLetters").elements();
            print(
                    response,
                    () -> {
                        EventTables.deadLetters(letters, max, context.terminal());
                        warnOfOrder(letters);
                    });
        }
    }

    @Command(name = "show", header = "Print a dead letter with its headers and body.")
    static final class Show extends OfQueue {

        @Parameters(
                index = "1",
                paramLabel = "ID",
                description = "As 'doudou events list' shows it.")
        private String id = "";

        Show(CommandContext context, NodeOptions node) {
            super(context, node);
        }

        @Override
        public void run() {
            var found = send("GET", "", List.of(Map.entry("id", id))).at("deadLetters").elements();
            var letter = found.stream().findFirst().orElseThrow(() -> noSuchLetter(id));
            print(letter, () -> EventTables.deadLetter(letter, context.terminal()));
        }
    }

    /** A command that changes dead letters; the node does the work, and tells how far it is. */
    abstract static class Change extends OfQueue {

        @Parameters(
                index = "1..*",
                paramLabel = "ID",
                description = "As 'doudou events list' shows it.")
        private List<String> ids = new ArrayList<>();

        @Option(names = "--all", description = "All dead letters of the queue.")
        private boolean all;

        Change(CommandContext context, NodeOptions node) {
            super(context, node);
        }

        final void change(String method, String path, String result) {
            if (ids.isEmpty() != all) {
                throw Failure.usageError("give either the ids of dead letters, or --all");
            }
            var chosen =
                    all
                            ? List.of(Map.entry("all", "true"))
                            : ids.stream().map(id -> Map.entry("id", id)).toList();
            var end = awaitEnd(send(method, path, chosen));
            print(end, () -> context.terminal().done(end.at("removed").text() + " " + result));
            requireSuccess(end);
        }

        /** The node responds once a second. */
        private Json awaitEnd(Json first) {
            var progress = first;
            while (!progress.at("done").isTrue()) {
                context.terminal().detail(progress.at("seen").text() + " so far");
                progress = send("GET", "/progress", List.of());
            }
            return progress;
        }

        private void requireSuccess(Json end) {
            if (end.has("error")) {
                throw new Failure("it stopped early: " + Printable.of(end.at("error").text()));
            }
            if (end.has("firstFailure")) {
                throw new Failure(
                        end.at("failed").text()
                                + " failed again; 'doudou events list' shows what is left",
                        List.of("The first: " + Printable.of(end.at("firstFailure").text())));
            }
            if (end.has("missing")) {
                throw noSuchLetter(end.at("missing").elements().getFirst().text());
            }
        }
    }

    @Command(
            name = "replay",
            header = "Deliver dead letters again, to one queue only.",
            description = {
                "",
                "The node's receiver gets one attempt for each. Those that it handles are removed,",
                "the others stay. It gives up after 100 failures in a row.",
                ""
            })
    static final class Replay extends Change {

        Replay(CommandContext context, NodeOptions node) {
            super(context, node);
        }

        @Override
        public void run() {
            change("PUT", "/replay", "handled");
        }
    }

    @Command(name = "delete", header = "Delete dead letters of a queue for good.")
    static final class Delete extends Change {

        Delete(CommandContext context, NodeOptions node) {
            super(context, node);
        }

        @Override
        public void run() {
            change("DELETE", "", "deleted");
        }
    }

    @Command(
            name = "forget",
            header = "Remove a queue that is gone for good from an outbox.",
            description = {
                "",
                "Deletes its waiting events and its dead letters. Ask a node of the publisher.",
                ""
            })
    static final class Forget extends OfQueue {

        Forget(CommandContext context, NodeOptions node) {
            super(context, node);
        }

        @Override
        public void run() {
            var response = sendTo("DELETE", "/queues", List.of());
            var name = Printable.of(queue + " of " + response.at("topic").text());
            print(response, () -> context.terminal().done(name + " is forgotten"));
        }
    }

    @Command(
            name = "adopt",
            header = "Deliver the events that an outbox stored for another broker.",
            description = {
                "",
                "After a change of GDD_BROKER, the node's broker gets them: doudou events adopt"
                        + " outbox:redis",
                "Use --topic if other programs on the database still have that broker.",
                ""
            })
    static final class Adopt extends OfQueue {

        Adopt(CommandContext context, NodeOptions node) {
            super(context, node);
        }

        @Override
        public void run() {
            var response = sendTo("PUT", "/queues/adopt", List.of());
            print(
                    response,
                    () ->
                            context.terminal()
                                    .done(
                                            Printable.of(response.at("adopted").text())
                                                    + " adopted"));
        }
    }
}
