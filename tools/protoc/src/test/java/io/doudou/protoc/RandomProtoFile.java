package io.doudou.protoc;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A random {@code .proto} file in two versions: the older one lacks some fields and constants. Its
 * service {@code Echo} has a method for each of the messages {@code M0}, {@code M1} and so on.
 */
final class RandomProtoFile {

    static final int MESSAGES = 4;

    private static final String NEW = " // new";
    private static final List<String> SCALARS =
            List.of(
                    "int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64 bool float double E0 E1 E0 E1 string bytes"
                            .split(" "));

    private final Random random;
    private final boolean isProto2;
    private final List<String> lines = new ArrayList<>();
    private final Set<Integer> numbers = new HashSet<>();

    RandomProtoFile(Random random, boolean isProto2) {
        this.random = random;
        this.isProto2 = isProto2;
        enumeration("E0");
        enumeration("E1");
        IntStream.range(0, MESSAGES).forEach(this::message);
        lines.add("service Echo {");
        IntStream.range(0, MESSAGES)
                .forEach(i -> lines.add("rpc Send%1$s(M%1$s) returns (M%1$s);".formatted(i)));
        lines.add("}");
    }

    String text(String packageName, boolean isNewer) {
        var header =
                "syntax = \"proto%s\";\npackage %s;\n".formatted(isProto2 ? 2 : 3, packageName);
        return lines.stream()
                .filter(each -> isNewer || !each.endsWith(NEW))
                .collect(Collectors.joining("\n", header, "\n"));
    }

    private void enumeration(String name) {
        lines.add(
                "enum %1$s { option allow_alias = true; %1$s_ZERO = 0; %1$s_NIL = 0;"
                        .formatted(name));
        for (int i = 0; i < 6; i++) {
            addToEither("%s_C%s = %s;".formatted(name, i, random.nextInt() >> random.nextInt(32)));
        }
        lines.add("}");
    }

    private void message(int index) {
        numbers.clear();
        lines.add("message M" + index + " {");
        for (int i = random.nextInt(16); i > 0; i--) {
            field();
        }
        lines.add("}");
    }

    private void field() {
        switch (random.nextInt(7)) {
            case 0 -> addToEither("optional " + type() + named() + ";");
            case 1 -> addToEither("repeated " + type() + named() + ";");
            case 2 ->
                    addToEither(
                            "repeated %s%s [packed = %s];"
                                    .formatted(
                                            SCALARS.get(random.nextInt(SCALARS.indexOf("string"))),
                                            named(),
                                            isProto2));
            case 3 -> addToEither("map<" + key() + ", " + type() + ">" + named() + ";");
            case 4 -> {
                lines.add("oneof choice_" + lines.size() + " { " + type() + named() + ";");
                addToEither(type() + named() + ";");
                lines.add("}");
            }
            default -> {
                if (isProto2) {
                    lines.add("required " + scalar() + named() + ";");
                } else {
                    addToEither(type() + named() + ";");
                }
            }
        }
    }

    private void addToEither(String line) {
        lines.add(random.nextInt(3) == 0 ? line + NEW : line);
    }

    private String type() {
        return random.nextInt(4) == 0 ? "M" + random.nextInt(MESSAGES) : scalar();
    }

    private String key() {
        return random.nextBoolean()
                ? "string"
                : SCALARS.get(random.nextInt(SCALARS.indexOf("float")));
    }

    private String scalar() {
        return SCALARS.get(random.nextInt(SCALARS.size()));
    }

    /** Protobuf reserves the numbers from 19000 to 19999. */
    private String named() {
        int number = random.nextInt(1, random.nextInt(4) == 0 ? 1 << random.nextInt(6, 30) : 40);
        return number / 1000 == 19 || !numbers.add(number)
                ? named()
                : " field_n%1$s = %1$s".formatted(number);
    }
}
