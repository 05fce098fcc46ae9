package io.doudou.contract;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the text of a contract, and refuses all that it does not understand. Single-use. */
final class ContractParser {

    private static final int BYTES_MAX = 64 << 20;

    /** The largest field number that protobuf allows. */
    private static final int NUMBER_MAX = (1 << 29) - 1;

    /** Generated code lists the constants of an enum by their numbers. */
    private static final int CONSTANT_MAX = 10_000;

    private static final Pattern NUMBER = Pattern.compile("#\\d{1,9}");
    private static final String RESTORE = "; correct it, or take the file from version control";
    private static final String MERGE =
            "; take the file of the branch that was released, and run: doudou svc contract";

    private static final Map<String, Section.Kind> SECTIONS = byWord(Section.Kind.values());
    private static final Map<String, StoredName.Kind> NAMES = byWord(StoredName.Kind.values());
    private static final Map<String, Block.Kind> BLOCKS = byWord(Block.Kind.values());
    private static final Map<String, Member.Kind> MEMBERS = byWord(Member.Kind.values());
    private static final Map<String, Attribute> ATTRIBUTES = byWord(Attribute.values());

    private static final Map<String, WiringLine.Kind> WIRING = byWord(WiringLine.Kind.values());
    private static final Map<String, WiringLine.Part> PARTS = byWord(WiringLine.Part.values());
    private static final Map<String, WiringLine.Source> SOURCES =
            Map.of("also", WiringLine.Source.ALSO, "never", WiringLine.Source.NEVER);

    private final Queue<Line> lines = new ArrayDeque<>();

    /** The types that the current section names, each with the first line that does. */
    private final Map<String, Line> usedTypes = new LinkedHashMap<>();

    private static <T extends Enum<T>> Map<String, T> byWord(T[] values) {
        return Stream.of(values).collect(Collectors.toUnmodifiableMap(Words::of, each -> each));
    }

    /** The words of a line that are not read yet. */
    private record Line(int number, Queue<String> words) {

        String peek() {
            return Objects.requireNonNullElse(words.peek(), "");
        }

        String next(String what) {
            if (words.isEmpty()) {
                throw error(number, what + " is missing" + RESTORE);
            }
            return words.remove();
        }

        <T> T next(Map<String, T> keywords) {
            var keyword = keywords.get(peek());
            if (keyword == null) {
                throw unexpected(peek());
            }
            words.remove();
            return keyword;
        }

        void end() {
            if (!words.isEmpty()) {
                throw unexpected(peek());
            }
        }

        IllegalArgumentException unexpected(String word) {
            return error(number, Words.quoted(word) + " is not expected here" + RESTORE);
        }
    }

    private static IllegalArgumentException error(int line, String message) {
        return new IllegalArgumentException("line " + line + ": " + message);
    }

    static String decode(InputStream in) throws IOException {
        var bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw error(1, "the file is larger than " + (BYTES_MAX >> 20) + " MiB");
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    Contract parse(String text) {
        split(text.startsWith("\uFEFF") ? text.substring(1) : text);
        int format = format(lines.remove());
        var wiring = wiring(format);
        boolean isHttpOnly = isHttpOnly();
        var accepted = sentences("accepted");
        var ordered = sentences("ordered");
        var names = names();
        var sections = new HashMap<String, Section>();
        while (lines.size() > 1 && !nextKeyword().equals("end")) {
            var line = lines.remove();
            var section = section(line, format);
            addOnce(sections, section.javaName(), section, line);
        }
        end(lines.remove());
        return new Contract(
                List.copyOf(sections.values()),
                format,
                isHttpOnly,
                accepted,
                ordered,
                names,
                wiring);
    }

    /** Users type some of these lines, so they may stand anywhere. */
    private List<WiringLine> wiring(int format) {
        var wiring = new HashMap<WiringLine, WiringLine>();
        for (var all = lines.iterator(); all.hasNext(); ) {
            var line = all.next();
            if (WIRING.containsKey(line.peek()) || SOURCES.containsKey(line.peek())) {
                if (format == Contract.FIRST_FORMAT) {
                    throw error(
                            line.number(),
                            "format 1 has no wiring; first raise the project's defaults, and run:"
                                    + " doudou svc contract");
                }
                all.remove();
                addWiring(wiringLine(line), wiring, line);
            }
        }
        return List.copyOf(wiring.values());
    }

    /** A line of the user replaces the same one of the code. */
    private static void addWiring(WiringLine added, Map<WiringLine, WiringLine> all, Line line) {
        var plain = added.from(WiringLine.Source.CODE);
        var earlier = all.getOrDefault(plain, plain);
        if (earlier.equals(plain)) {
            all.put(plain, added);
        } else if (!added.equals(plain) && !added.equals(earlier)) {
            throw error(line.number(), "an earlier line says the opposite; remove one of them");
        }
    }

    private static WiringLine wiringLine(Line line) {
        var source = SOURCES.containsKey(line.peek()) ? line.next(SOURCES) : WiringLine.Source.CODE;
        var kind = line.next(WIRING);
        if (kind == WiringLine.Kind.RUNS && !PARTS.containsKey(line.peek())) {
            throw line.unexpected(line.peek());
        }
        var names = new ArrayList<String>();
        while (names.size() < (line.words().isEmpty() ? kind.namesMin : kind.namesMax)) {
            names.add(line.next("the name"));
        }
        line.end();
        return new WiringLine(source, kind, names);
    }

    private boolean isHttpOnly() {
        if (!nextKeyword().equals("protocols")) {
            return false;
        }
        var line = lines.remove();
        line.next("the keyword");
        boolean isHttpOnly = line.next(Map.of("http", true, "all", false));
        line.end();
        return isHttpOnly;
    }

    private List<String> sentences(String keyword) {
        var sentences = new ArrayList<String>();
        while (nextKeyword().equals(keyword)) {
            sentences.add(lines.remove().words().stream().skip(1).collect(Collectors.joining(" ")));
        }
        return sentences;
    }

    private List<StoredName> names() {
        var names = new ArrayList<StoredName>();
        while (NAMES.containsKey(nextKeyword())) {
            var line = lines.remove();
            names.add(new StoredName(line.next(NAMES), line.next("the name")));
            line.end();
        }
        return names;
    }

    /** Fills {@link #lines}, and adds one without words for the end of the text. */
    private void split(String text) {
        int number = 0;
        for (var line : text.lines().map(String::strip).toList()) {
            number++;
            if (!line.isEmpty() && !line.startsWith("#")) {
                lines.add(line(number, line));
            }
        }
        lines.add(new Line(Math.max(1, number), new ArrayDeque<>()));
    }

    private static Line line(int number, String text) {
        if (text.startsWith("<<<<<<<")
                || text.startsWith("=======")
                || text.startsWith(">>>>>>>")) {
            throw error(number, "a merge conflict is not resolved" + MERGE);
        }
        if (text.indexOf('\uFFFD') >= 0 || text.indexOf('\0') >= 0) {
            throw error(number, "the file is not in UTF-8; save it in that encoding");
        }
        try {
            return new Line(number, Words.split(text));
        } catch (IllegalArgumentException invalid) {
            throw error(number, invalid.getMessage() + RESTORE);
        }
    }

    private String nextKeyword() {
        return lines.element().peek();
    }

    private static int format(Line line) {
        var text = String.join(" ", line.words());
        for (int format = Contract.FIRST_FORMAT; format <= Contract.WIRED_FORMAT; format++) {
            if (text.equals("format " + format)) {
                return Math.min(format, Contract.FORMAT);
            }
        }
        throw error(
                line.number(),
                text.matches("format \\d+")
                        ? text + " needs a later release of Doudou"
                        : "the file must begin with 'format " + Contract.FORMAT + "'" + RESTORE);
    }

    /** A file that was cut between two lines would otherwise just protect less. */
    private void end(Line line) {
        line.next("the last line, 'end',");
        line.end();
        lines.element().end();
    }

    private static <T> void addOnce(Map<String, T> all, String key, T value, Line line) {
        if (all.putIfAbsent(key, value) != null) {
            throw error(line.number(), "an earlier line has the same name" + MERGE);
        }
    }

    private Section section(Line first, int format) {
        var kind = first.next(SECTIONS);
        var javaName = first.next("the Java name");
        var name = kind == Section.Kind.TOPICS ? "" : first.next("the name");
        first.end();
        var blocks = new HashMap<String, Block>();
        while (BLOCKS.containsKey(nextKeyword())) {
            var line = lines.remove();
            var block = block(line);
            addOnce(blocks, block.isType() + block.name(), block, line);
        }
        var section = new Section(kind, javaName, name, List.copyOf(blocks.values()), format);
        // Otherwise the next line is the one that is damaged.
        if (SECTIONS.containsKey(nextKeyword()) || nextKeyword().equals("end")) {
            checkTypes(section);
        }
        return section;
    }

    private void checkTypes(Section section) {
        usedTypes.forEach((type, line) -> {
            if (!TypeNames.isKnown(type, section)) {
                throw error(line.number(), "the type " + Words.of(type) + " is unknown" + RESTORE);
            }
        });
        usedTypes.clear();
    }

    private Block block(Line first) {
        var kind = first.next(BLOCKS);
        var name = first.next("the name");
        var attributes = attributes(first);
        var members = new HashMap<String, Member>();
        var numbers = new HashMap<Integer, String>();
        while (MEMBERS.containsKey(nextKeyword())) {
            var line = lines.remove();
            var member = member(line);
            addOnce(
                    members,
                    member.has(Attribute.REMOVED) ? "#" + line.number() : member.key(),
                    member,
                    line);
            checkNumber(member, numbers, line);
        }
        return new Block(kind, name, attributes, List.copyOf(members.values()));
    }

    private static void checkNumber(Member member, Map<Integer, String> numbers, Line line) {
        // Members without numbers are written first.
        if (member.number() == Member.NO_NUMBER && member.kind().hasName() && !numbers.isEmpty()) {
            throw error(line.number(), Words.of(member.name()) + " has no number" + RESTORE);
        }
        if (member.number() == Member.NO_NUMBER || member.has(Attribute.FIXED)) {
            return;
        }
        var other = numbers.putIfAbsent(member.number(), member.name());
        if (other != null && !other.equals(member.name())) {
            throw error(
                    line.number(),
                    "%s and %s both have number %s%s"
                            .formatted(
                                    Words.of(other),
                                    Words.of(member.name()),
                                    member.number(),
                                    MERGE));
        }
    }

    private Member member(Line line) {
        var kind = line.next(MEMBERS);
        boolean isConstant = kind == Member.Kind.CONSTANT;
        var name = kind.hasName() ? line.next("the name") : "";
        var type = isConstant ? "" : line.next("the type");
        int number = isConstant ? number(line, 0, CONSTANT_MAX) : number(line, 1, NUMBER_MAX);
        var member = new Member(kind, name, type, number, attributes(line));
        if (!isConstant && !member.has(Attribute.REMOVED)) {
            usedTypes.putIfAbsent(type, line);
        }
        return member;
    }

    private static int number(Line line, int min, int max) {
        if (!NUMBER.matcher(line.peek()).matches()) {
            return Member.NO_NUMBER;
        }
        int number = Integer.parseInt(line.words().remove().substring(1));
        if (number < min || number > max) {
            throw error(line.number(), "the number must be from " + min + " to " + max + RESTORE);
        }
        return number;
    }

    private static Map<Attribute, String> attributes(Line line) {
        var attributes = new EnumMap<Attribute, String>(Attribute.class);
        for (var word : line.words()) {
            var parts = word.split("=", 2);
            var attribute = ATTRIBUTES.get(parts[0]);
            if (attribute == null || attributes.containsKey(attribute)) {
                throw line.unexpected(word);
            }
            attributes.put(attribute, parts.length == 1 ? "" : parts[1]);
        }
        return attributes;
    }
}
