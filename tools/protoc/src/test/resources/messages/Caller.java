package relay;

import java.util.List;

/** Uses the generated types as a program does. */
public final class Caller {

    private Caller() {}

    public static Note edited(Note note) {
        return note.toBuilder().text("b").build();
    }

    public static String level(Note note) {
        return switch (note.level().orElse(Level.LEAST)) {
            case Level.Known.LOW -> "low";
            case Level.Known.BELOW, Level.Known.TOP -> "extreme";
            case Level.Unrecognized(int number) -> "number " + number;
        };
    }

    public static Old complete() {
        return Old.builder().must(0).loose(List.of(1, 2)).build();
    }

    public static Old incomplete() {
        return Old.builder().most(1).build();
    }

    public static List<Object> defaults(Old old) {
        return List.of(
                old.mostOrDefault(),
                old.wordOrDefault(),
                old.farOrDefault(),
                old.sealOrDefault()[0],
                old.levelOrDefault() == Level.TOP);
    }
}
