package io.doudou.cli.change;

import io.doudou.cli.change.RunningProgram.Queue;
import io.doudou.comparison.Break;
import io.doudou.comparison.Break.Direction;
import io.doudou.contract.Section;
import io.doudou.contract.StoredName;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the events of a program with those that running programs read and publish, and with
 * those that wait.
 *
 * @param replaced those of the programs whose place the candidate takes
 */
record EventCheck(
        Candidate candidate,
        List<RunningProgram> programs,
        List<RunningProgram> replaced,
        Report report) {

    void run() {
        Sections.topics(candidate.published()).forEach(this::checkPublished);
        Sections.topics(candidate.subscribed()).forEach(this::checkSubscribed);
        Stream.of(candidate.published(), candidate.subscribed())
                .flatMap(sections -> Sections.topics(sections).stream())
                .filter(EventCheck::isFromSetting)
                .forEach(topic -> report.notSeen("which programs use the topic in " + topic));
        replaced.forEach(this::checkDropped);
        replaced.forEach(this::checkRenamedQueues);
        programs.forEach(this::checkQueueNames);
        programs.stream()
                .filter(it -> !it.hasQueues())
                .forEach(it ->
                        report.unknown(it.title(), "has not counted its waiting events in time"));
    }

    /**
     * Running programs tell the names that their settings give, and contracts the declared ones.
     */
    private static boolean isFromSetting(String name) {
        return name.contains("${");
    }

    private void checkPublished(String topic) {
        for (var program : programs) {
            var breaks = unreadBy(program, topic);
            if (!program.subscriptions(topic).isEmpty()) {
                add(program, "reads", topic, breaks);
            }
            addUnseen(program, breaks);
        }
    }

    private List<Break> unreadBy(RunningProgram subscriber, String topic) {
        return breaks(subscriber.sections(), candidate.published(), topic, Direction.OLD_READERS);
    }

    private void checkSubscribed(String topic) {
        for (var program : programs) {
            var breaks = unreadFrom(program, topic);
            if (program.published().contains(topic)) {
                add(program, "publishes", topic, breaks);
            }
            addUnseen(program, breaks);
            for (var queue : program.queues()) {
                if (queue.topic().equals(topic) && mayBeOwn(queue)) {
                    breaks.forEach(broken -> addWaiting(program, queue, broken));
                }
            }
        }
    }

    /** If the publisher is ahead, some of its additions only show from the reader's side. */
    private List<Break> unreadFrom(RunningProgram publisher, String topic) {
        var own = candidate.subscribed();
        var breaks = breaks(publisher.sections(), own, topic, Direction.NEW_READERS);
        return breaks.stream().anyMatch(Break::failsOld)
                ? breaks
                : breaks(own, publisher.sections(), topic, Direction.OLD_READERS).stream()
                        .filter(Break::failsOld)
                        .toList();
    }

    /** The candidate is taken to keep the queues of the nodes that it replaces. */
    private boolean mayBeOwn(Queue queue) {
        Predicate<RunningProgram> serves = it -> it.subscriptions().contains(queue);
        return replaced.stream().anyMatch(serves) || programs.stream().noneMatch(serves);
    }

    private void addWaiting(RunningProgram keeper, Queue queue, Break broken) {
        var backlog = keeper.backlog(queue);
        if (backlog.isEmpty()) {
            report.add(
                    Verdict.UNKNOWN, "uncounted events", "may wait in " + queue + " with", broken);
        } else if (backlog.getAsLong() > 0) {
            var verb = backlog.getAsLong() == 1 ? "waits in " : "wait in ";
            report.add(
                    Verdict.BREAKS,
                    Report.count(backlog.getAsLong(), "event"),
                    verb + queue + " with",
                    broken);
        }
    }

    /** The topics that an old node receives or publishes, and the candidate does not. */
    private void checkDropped(RunningProgram old) {
        for (var topic : Sections.topics(old.sections())) {
            if (candidate.usesDirectly(topic)) {
                continue;
            }
            if (!Sections.topics(candidate.subscribed()).contains(topic)) {
                old.subscriptions(topic).forEach(this::addAbandoned);
            }
            if (old.published().contains(topic)
                    && !Sections.topics(candidate.published()).contains(topic)) {
                var what = topic + ", which this program no longer publishes";
                report.unknown(ClusterCheck.UNSEEN, "may subscribe to " + what);
                programs.stream()
                        .filter(it -> !replaced.contains(it) && !it.subscriptions(topic).isEmpty())
                        .forEach(it ->
                                report.breaks(
                                        it.title(),
                                        "subscribes to " + what,
                                        topic,
                                        "Publish it until its subscribers are updated"));
            }
        }
    }

    /** The queues that an old node serves, and whose names the candidate's code lacks. */
    private void checkRenamedQueues(RunningProgram old) {
        var subscribed = Sections.topics(candidate.subscribed());
        for (var queue : old.subscriptions()) {
            boolean isSubscribed =
                    subscribed.contains(queue.topic()) || candidate.mentions(queue.topic());
            if (isSubscribed && !queue.name().isEmpty() && !candidate.mentions(queue.name())) {
                addRenamed(old, queue);
            }
        }
    }

    private void addRenamed(RunningProgram old, Queue queue) {
        var names = candidate.names();
        if (names.hasComputed()
                || names.names().stream().anyMatch(it -> isFromSetting(it.name()))
                || names.names().stream().noneMatch(it -> it.kind() == StoredName.Kind.QUEUE)) {
            report.notSeen("whether this program still serves " + queue);
            return;
        }
        var waiting =
                old.backlog(queue).stream()
                        .mapToObj(it -> " with " + Report.count(it, "waiting event"));
        report.breaks(
                old.title(),
                "serves %s%s, and this program does not: its events would be left behind, or handled twice"
                        .formatted(queue, waiting.findFirst().orElse("")),
                new StoredName(StoredName.Kind.QUEUE, queue.name()).toString(),
                "Keep the name, or stop the publishers until the queue is empty and this program"
                        + " runs");
    }

    private void addAbandoned(Queue queue) {
        var what = "be left in " + queue + ", which this program no longer serves";
        long backlog =
                programs.stream().flatMapToLong(it -> it.backlog(queue).stream()).max().orElse(0);
        if (backlog > 0) {
            report.breaks(
                    Report.count(backlog, "event"),
                    "would " + what,
                    queue.topic(),
                    "Subscribe to it until its queue stays empty");
        } else {
            report.unknown("later and scheduled events", "may " + what);
        }
    }

    private void checkQueueNames(RunningProgram program) {
        for (var other : programs.subList(0, programs.indexOf(program))) {
            for (var queue : program.subscriptions()) {
                var others = other.subscriptions(queue.topic());
                if (other.names().equals(program.names())
                        && !others.isEmpty()
                        && !others.contains(queue)) {
                    report.warn(
                            "%s serves %s, and %s serves %s: if the queue was renamed, each event is handled twice"
                                    .formatted(
                                            other.title(),
                                            others.getFirst(),
                                            program.title(),
                                            queue));
                }
            }
        }
    }

    private void add(RunningProgram program, String verb, String topic, List<Break> breaks) {
        if (Sections.ofTopic(program.sections(), topic).isEmpty()) {
            report.unknown(program.title(), verb + " " + topic + " without its contract");
        }
        breaks.stream()
                .filter(Break::failsOld)
                .forEach(broken -> report.add(Verdict.BREAKS, program.title(), verb, broken));
    }

    private void addUnseen(RunningProgram program, List<Break> breaks) {
        if (replaced.contains(program)) {
            breaks.forEach(
                    it -> report.addIfFails(Verdict.UNKNOWN, ClusterCheck.UNSEEN, "may use", it));
        }
    }

    private static List<Break> breaks(
            List<Section> before, List<Section> after, String topic, Direction harmed) {
        return Sections.breaks(Sections.ofTopic(before, topic), Sections.ofTopic(after, topic))
                .stream()
                .filter(it -> it.concerns(harmed))
                .toList();
    }
}
