package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.management.recording.Recording;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Joins the starts that the nodes of a service report, and the changes that its callers have seen.
 */
final class NodeEvents {

    private static final int EVENTS_MAX = 200;

    /** Callers learn of one change within this time. */
    private static final long SAME_MICROS = 30_000_000;

    private static final String STARTED = "started";
    private static final String JOINED = "joined";

    /** The more exact ones first. */
    private static final List<String> KINDS = List.of(STARTED, JOINED, "died", "stopped", "left");

    private record Event(long micros, String kind, String node, String version) {

        boolean isArrival() {
            return kind.equals(STARTED) || kind.equals(JOINED);
        }

        boolean isSameAs(Event other) {
            return isArrival() == other.isArrival()
                    && Math.abs(micros - other.micros) <= SAME_MICROS
                    && (version.isEmpty()
                            || other.version.isEmpty()
                            || version.equals(other.version));
        }
    }

    private NodeEvents() {}

    static Json ofNode(Recording recording, String service) {
        var changes = new ArrayList<Json>();
        for (var change : recording.changes(service)) {
            changes.add(
                    Json.object()
                            .put("timeMicros", change.timeMicros())
                            .put("kind", change.kind().name().toLowerCase(Locale.ROOT))
                            .put("node", Peer.id(change.address()).orElse(change.address()))
                            .put("version", change.version()));
        }
        return Json.object().put("startMicros", recording.startMicros()).put("changes", changes);
    }

    /** The events from a second since 1970, the latest first. */
    static List<Json> of(String service, Gathered all, long startSecond) {
        var events = distinct(reported(service, all));
        var versions = versionsBefore(events);
        var rows = new ArrayList<Json>();
        for (var event : events) {
            var isNew =
                    !event.version().isEmpty()
                            && versions.add(event.version())
                            && versions.size() > 1
                            && event.isArrival();
            if (event.micros() / 1_000_000 >= startSecond) {
                rows.add(
                        Json.object()
                                .put("time", Figures.time(event.micros()))
                                .put("kind", event.kind())
                                .put("node", event.node())
                                .putIfNotEmpty("version", event.version())
                                .put("newVersion", isNew));
            }
        }
        return rows.reversed().stream().limit(EVENTS_MAX).toList();
    }

    private static List<Event> reported(String service, Gathered all) {
        var events = new ArrayList<Event>();
        for (var answer : all.answers()) {
            if (answer.services().contains(service)) {
                events.add(
                        new Event(
                                Untrusted.number(answer.content(), "startMicros"),
                                STARTED,
                                answer.node(),
                                answer.version(service)));
            }
            for (var change : Untrusted.list(answer.content(), "changes")) {
                events.add(
                        new Event(
                                Untrusted.number(change, "timeMicros"),
                                Untrusted.name(change, "kind"),
                                Untrusted.name(change, "node"),
                                Untrusted.name(change, "version")));
            }
        }
        events.removeIf(event -> !KINDS.contains(event.kind()));
        return events;
    }

    /** The most exact report of each event, by time. */
    private static List<Event> distinct(List<Event> reported) {
        reported.sort(
                Comparator.comparingInt((Event event) -> KINDS.indexOf(event.kind()))
                        .thenComparing(event -> event.version().isEmpty())
                        .thenComparingLong(Event::micros));
        var byNode = new HashMap<String, List<Event>>();
        for (var event : reported) {
            var known = byNode.computeIfAbsent(event.node(), _ -> new ArrayList<>());
            if (known.size() < EVENTS_MAX && known.stream().noneMatch(event::isSameAs)) {
                known.add(event);
            }
        }
        return byNode.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Event::micros))
                .toList();
    }

    /** The versions of the nodes of which only the end is known. */
    private static Set<String> versionsBefore(List<Event> events) {
        var seen = new HashSet<String>();
        var versions = new HashSet<String>();
        for (var event : events) {
            if (seen.add(event.node()) && !event.isArrival() && !event.version().isEmpty()) {
                versions.add(event.version());
            }
        }
        return versions;
    }
}
