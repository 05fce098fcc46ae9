package io.doudou.contract;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line of a contract that connects a program with the rest of its system, such as {@code calls
 * catalog}.
 *
 * @param names the words after that of its kind
 */
public record WiringLine(Source source, Kind kind, List<String> names) {

    /** Stands for a name that the code computes. */
    public static final String ANY = "*";

    static final Comparator<WiringLine> ORDER =
            Comparator.comparing(WiringLine::source)
                    .thenComparing(WiringLine::kind)
                    .thenComparing(WiringLine::text);

    /** Where a line comes from. A line of the user begins with the word of its source. */
    public enum Source {
        CODE,
        /** The user has added what the code does not show. */
        ALSO,
        /** The user has withdrawn what the code shows. */
        NEVER
    }

    /** The keyword of a line. */
    public enum Kind {
        /** One of the {@link Part}s. */
        RUNS(1, 1),
        /** The name of a service, and its interface. */
        SERVES(1, 2),
        /** The name of a service, and the verb and path of a route. */
        PUBLIC(2, 2),
        CALLS(1, 1),
        PUBLISHES(1, 1),
        /** A topic, and its queue. */
        RECEIVES(1, 2);

        final int namesMin;
        final int namesMax;

        Kind(int namesMin, int namesMax) {
            this.namesMin = namesMin;
            this.namesMax = namesMax;
        }

        /** A line of this kind that the code shows. */
        public WiringLine of(String... names) {
            return new WiringLine(Source.CODE, this, List.of(names));
        }
    }

    /** A part of Doudou that changes how its program is wired. */
    public enum Part {
        GATEWAY,
        ISSUER,
        OUTBOX;

        public WiringLine line() {
            return Kind.RUNS.of(Words.of(this));
        }
    }

    public WiringLine {
        names = List.copyOf(names);
    }

    /** The lines of a file after the code was read again: the user's stay, the others are new. */
    public static List<WiringLine> updated(
            List<WiringLine> recorded, Collection<WiringLine> ofCode) {
        var ofUser = recorded.stream().filter(WiringLine::isOfUser).toList();
        var decided = ofUser.stream().map(it -> it.from(Source.CODE)).toList();
        return Stream.concat(ofCode.stream().filter(it -> !decided.contains(it)), ofUser.stream())
                .distinct()
                .sorted(ORDER)
                .toList();
    }

    /** A route as these lines name it: its verb and its path, without the names of variables. */
    public static String pattern(String verbAndPath) {
        // A server answers HEAD with the route for GET.
        return verbAndPath.replaceAll("\\{[^{}]*}", "{}").replaceFirst("^HEAD ", "GET ");
    }

    public WiringLine from(Source other) {
        return new WiringLine(other, kind, names);
    }

    public boolean isOfUser() {
        return source != Source.CODE;
    }

    public String name() {
        return names.getFirst();
    }

    /** The line as the file has it. */
    public String text() {
        return (source == Source.CODE ? "" : Words.of(source) + " ")
                + Words.of(kind)
                + names.stream().map(it -> " " + Words.of(it)).collect(Collectors.joining());
    }
}
