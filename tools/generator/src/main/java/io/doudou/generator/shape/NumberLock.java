package io.doudou.generator.shape;

import io.doudou.codec.MessageShape.Form;
import io.doudou.generator.model.Problem;
import io.doudou.generator.shape.Shapes.EnumDescriptor;
import io.doudou.generator.shape.Shapes.Message;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The field-number file of a service, which is checked in beside its {@code .proto} file, so that
 * each field of a message and each constant of an enum keeps its protobuf number. It has one line
 * for each, such as {@code User.name = 2 string}, sorted by message and number. A removed field
 * keeps its line, with {@code removed} at the end, so that its number is not used again. Immutable.
 */
public final class NumberLock {

    /** Follows the name of the interface: {@code GreeterService.proto.lock}. */
    public static final String SUFFIX = ".proto.lock";

    /** The base name of the file for a package's shared messages: {@code messages.proto.lock}. */
    public static final String SHARED = "messages";

    /** A file without lines. */
    public static final NumberLock EMPTY = new NumberLock(Map.of(), Map.of());

    /** The largest field number that protobuf allows. */
    private static final int NUMBER_MAX = (1 << 29) - 1;

    /** Stands for the type in the lines of constants. */
    static final String CONSTANT = "constant";

    private static final String FILE_HEADER =
            """
            # The numbers that fields and constants have on the wire, for ever. Check this file in.
            # Written by 'doudou svc proto', read by the compiler. Sort out merges line by line.
            """;
    private static final String NAMES_HEADER =
            """
            # The names in the .proto file; the numbers are in doudou.contract. Check this file in.
            """;
    private static final String DECLARED = "declares ";
    private static final String REMOVED = ", removed";
    private static final Pattern LINE =
            Pattern.compile("(\\w+)\\.(.+) = (\\d{1,9}) (.+?)(" + REMOVED + ")?");
    private static final String CALLED = " is called ";
    private static final Pattern NAME = Pattern.compile("([\\w.]+)" + CALLED + "(\\w+)");

    /** The lines by message or enum, and by field or constant. */
    private final Map<String, Map<String, Line>> lines;

    /** The names of messages and enums in the {@code .proto} file, where they differ from Java. */
    private final Map<String, String> names;

    private final boolean isTakenOver;

    NumberLock(Map<String, Map<String, Line>> lines, Map<String, String> names) {
        this(lines, names, false);
    }

    private NumberLock(
            Map<String, Map<String, Line>> lines, Map<String, String> names, boolean isTakenOver) {
        this.lines = lines;
        this.names = names;
        this.isTakenOver = isTakenOver;
    }

    /** One line of the file. */
    record Line(String name, int number, String type, boolean isRemoved) {

        Line removed() {
            return new Line(name, number, type, true);
        }

        /** A copy with another type name. */
        Line withType(String otherType) {
            return new Line(name, number, otherType, isRemoved);
        }
    }

    /**
     * Reads the text of a file.
     *
     * @throws IllegalArgumentException when a line is invalid, saying which one and what to do
     */
    public static NumberLock parse(String text) {
        var lines = new TreeMap<String, Map<String, Line>>();
        var names = new TreeMap<String, String>();
        int lineNumber = 0;
        // Editors of Windows may put a byte-order mark in front.
        for (var each : text.replaceFirst("^\uFEFF", "").lines().toList()) {
            lineNumber++;
            var name = NAME.matcher(each.strip());
            if (name.matches()) {
                names.put(name.group(1), name.group(2));
            } else if (each.startsWith(DECLARED)) {
                lines.putIfAbsent(each.substring(DECLARED.length()).strip(), new HashMap<>());
            } else if (!each.isBlank() && !each.startsWith("#")) {
                add(each.strip(), lineNumber, lines);
            }
        }
        return new NumberLock(lines, names, text.contains(NAMES_HEADER.strip()));
    }

    private static void add(String text, int lineNumber, Map<String, Map<String, Line>> lines) {
        var parts = LINE.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > NUMBER_MAX) {
            throw new IllegalArgumentException(
                    "line "
                            + lineNumber
                            + " must read like 'User.name = 2 string', but is '"
                            + text
                            + "'; take the file from version control");
        }
        var number = Integer.parseInt(parts.group(3));
        var message = lines.computeIfAbsent(parts.group(1), _ -> new HashMap<>());
        var line = new Line(parts.group(2), number, parts.group(4), parts.group(5) != null);
        for (var other : message.values()) {
            if (other.number() == number || other.name().equals(line.name())) {
                throw new IllegalArgumentException(
                        ("line %s: %s.%s has number %s, but %s has number %s; after a merge, delete"
                             + " the line that no client uses, and its field gets a new number")
                                .formatted(
                                        lineNumber,
                                        parts.group(1),
                                        line.name(),
                                        number,
                                        other.name(),
                                        other.number()));
            }
        }
        message.put(line.name(), line);
    }

    /** The text of the file. */
    public String text() {
        var text = new StringBuilder(isTakenOver ? NAMES_HEADER : FILE_HEADER);
        new TreeMap<>(names)
                .forEach((name, protoName) -> text.append(name + CALLED + protoName).append('\n'));
        new TreeMap<>(lines).forEach((message, entries) -> write(text, message, entries.values()));
        return text.toString();
    }

    private void write(StringBuilder text, String message, Collection<Line> lines) {
        if (isTakenOver) {
            text.append(DECLARED).append(message).append('\n');
        }
        for (var line : sorted(lines)) {
            text.append(message).append('.').append(line.name()).append(" = ");
            text.append(line.number()).append(' ').append(line.type());
            text.append(line.isRemoved() ? REMOVED : "").append('\n');
        }
    }

    private static List<Line> sorted(Collection<Line> lines) {
        return lines.stream().sorted(Comparator.comparingInt(Line::number)).toList();
    }

    /** The file after the contract has taken over its numbers: only the names are left. */
    public NumberLock withoutNumbers() {
        var declared = new TreeMap<String, Map<String, Line>>();
        lines.keySet().forEach(name -> declared.put(name, Map.of()));
        return new NumberLock(declared, names, true);
    }

    boolean isTakenOver() {
        return isTakenOver;
    }

    /** Whether it has no lines, as before the file is written for the first time. */
    boolean isEmpty() {
        return lines.isEmpty() && names.isEmpty();
    }

    /** Whether it has the numbers of a message or an enum. */
    boolean contains(String name) {
        return lines.containsKey(name);
    }

    /** The name of a message or an enum in the {@code .proto} file. */
    String protoName(String name) {
        return names.getOrDefault(name, name);
    }

    Map<String, Map<String, Line>> lines() {
        return lines;
    }

    Map<String, String> names() {
        return names;
    }

    /**
     * Numbers fields and constants: known ones as before, new ones with new numbers.
     *
     * @param shared the file of the package, which has the numbers of shared messages and enums
     */
    public Numbered number(Shapes shapes, NumberLock shared) {
        var own = new Numbering(lines);
        var others = new Numbering(shared.lines);
        var enums = new ArrayList<EnumDescriptor>();
        for (var each : shapes.enums()) {
            enums.add(
                    shared.contains(protoName(each.name()))
                            ? others.number(each.renamed(this::protoName))
                            : own.number(each).renamed(this::protoName));
        }
        var messages = new ArrayList<Message>();
        for (var each : shapes.messages()) {
            messages.add(
                    !isNumbered(each.form())
                            ? each.renamed(this::protoName)
                            : shared.contains(protoName(each.name()))
                                    ? others.number(each.renamed(this::protoName))
                                    : own.number(each).renamed(this::protoName));
        }
        var named = shapes.renamed(this::protoName);
        var all = new Shapes(enums, messages, named.procedures(), named.topics());
        var problems = new ArrayList<>(own.problems());
        problems.addAll(others.problems());
        return new Numbered(all, own.lock(names), others.lock(shared.names), problems);
    }

    /** Whether messages of this form are numbered in the file; other forms have fixed numbers. */
    private static boolean isNumbered(Form form) {
        return switch (form) {
            case RECORD, CHOICE -> true;
            case VALUE, ONEOF, TIMESTAMP, DURATION -> false;
        };
    }

    /**
     * Message descriptors with their names and numbers.
     *
     * @param lock the file of the service
     * @param shared the file of the package
     * @param problems why the change would break existing clients; if any, discard this result
     */
    public record Numbered(
            Shapes shapes, NumberLock lock, NumberLock shared, List<Problem> problems) {

        public Numbered {
            problems = List.copyOf(problems);
        }

        /** A copy with these problems. */
        Numbered with(List<Problem> all) {
            return new Numbered(shapes, lock, shared, all);
        }
    }
}
