package io.doudou.cli.change;

import io.doudou.cli.change.RunningProgram.Queue;
import io.doudou.contract.Break;
import io.doudou.contract.Break.Direction;
import io.doudou.contract.Section;

import java.util.List;
import java.util.function.Predicate;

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
        replaced.forEach(this::checkDropped);
        programs.forEach(this::checkQueueNames);
        programs.stream()
                .filter(it -> !it.hasQueues())
                .forEach(
                        it ->
                                report.unknown(
                                        it.title(), "has not counted its waiting events in time"));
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

    /**
     * A subscriber may be ahead of its publisher, with an optional component that was never sent.
     */
    private List<Break> unreadBy(RunningProgram subscriber, String topic) {
        var own = candidate.published();
        var isAhead =
                breaks(own, subscriber.sections(), topic, Direction.NEW_READERS).isEmpty()
                        && replaced.stream()
                                .allMatch(
                                        old ->
                                                breaks(
                                                                old.sections(),
                                                                own,
                                                                topic,
                                                                Direction.OLD_READERS)
                                                        .isEmpty());
        return isAhead
                ? List.of()
                : breaks(subscriber.sections(), own, topic, Direction.OLD_READERS);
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

    /** A publisher may be ahead, with an optional component that the candidate ignores. */
    private List<Break> unreadFrom(RunningProgram publisher, String topic) {
        var own = candidate.subscribed();
        var isAhead = breaks(own, publisher.sections(), topic, Direction.OLD_READERS).isEmpty();
        return isAhead
                ? List.of()
                : breaks(publisher.sections(), own, topic, Direction.NEW_READERS);
    }

    /** The name of a queue is in no contract, so the candidate is taken to keep those that run. */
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
                        .forEach(
                                it ->
                                        report.breaks(
                                                it.title(),
                                                "subscribes to " + what,
                                                topic,
                                                "Publish it until its subscribers are updated"));
            }
        }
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
        breaks.forEach(broken -> report.add(Verdict.BREAKS, program.title(), verb, broken));
    }

    private void addUnseen(RunningProgram program, List<Break> breaks) {
        if (replaced.contains(program)) {
            breaks.forEach(it -> report.add(Verdict.UNKNOWN, ClusterCheck.UNSEEN, "may use", it));
        }
    }

    private static List<Break> breaks(
            List<Section> before, List<Section> after, String topic, Direction harmed) {
        return Sections.breaks(Sections.ofTopic(before, topic), Sections.ofTopic(after, topic))
                .stream()
                .filter(it -> it.direction() == harmed || it.direction() == Direction.BOTH)
                .toList();
    }
}
