package io.doudou.cli.finding;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One way in which a shipped program loses or exposes something. Users keep its name in files. */
sealed interface Hazard permits AccessHazard, PortHazard, LossHazard {

    /** All, in the order of the list. */
    static List<Hazard> all() {
        return Stream.<Hazard[]>of(AccessHazard.values(), PortHazard.values(), LossHazard.values())
                .flatMap(Stream::of)
                .toList();
    }

    /** Its cases in a program. There is none where the shipment does not show one. */
    List<Finding> find(Shipment shipment);

    /** The name of its constant. */
    String name();

    /** Its name for users, such as {@code open-methods}. */
    default String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** One finding about the whole program, or none. */
    default List<Finding> when(boolean isFound, String harm, String remedy) {
        return isFound ? List.of(new Finding(this, "", harm, remedy)) : List.of();
    }

    /**
     * One finding for each subject.
     *
     * @param harm a format that takes the subject
     */
    default List<Finding> each(Stream<String> subjects, String harm, String remedy) {
        return subjects.distinct()
                .sorted()
                .map(it -> new Finding(this, it, harm.formatted(it), remedy))
                .toList();
    }
}
