package io.doudou.contract;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The routes, procedures, topics and tables of a module, with every value that they reach.
 *
 * @param sections sorted by Java name; none before the first release
 * @param format the version of its text; the first has no rules, notes or names
 * @param isHttpOnly whether no caller uses gRPC or go-micro
 * @param accepted a sentence for each break that was accepted
 * @param ordered a sentence for each change that needs an order, which only reviewers read
 * @param names the queues and jobs that the module's code names, such as {@code queue mailer}
 * @param wiring how the module's program is connected with the rest of its system
 */
public record Contract(
        List<Section> sections,
        int format,
        boolean isHttpOnly,
        List<String> accepted,
        List<String> ordered,
        List<StoredName> names,
        List<WiringLine> wiring) {

    public static final int FIRST_FORMAT = 1;
    public static final int FORMAT = 2;

    /** The format of a file that has wiring. Its sections are those of {@link #FORMAT}. */
    static final int WIRED_FORMAT = 3;

    /** The checked-in resource that lists what a module has released. */
    public static final String FILE = "doudou.contract";

    /** The folder of the class path in which the compiler writes each section, by its Java name. */
    public static final String FOLDER = "META-INF/doudou/contracts/";

    public static final Contract EMPTY = of(List.of());

    public Contract {
        boolean isFirst = format == FIRST_FORMAT;
        sections =
                sections.stream()
                        .map(each -> isFirst && each.hasRules() ? each.inFirstFormat() : each)
                        .sorted(Comparator.comparing(Section::javaName))
                        .toList();
        accepted = List.copyOf(accepted);
        ordered = isFirst ? List.of() : List.copyOf(ordered);
        names = isFirst ? List.of() : names.stream().distinct().sorted(StoredName.ORDER).toList();
        wiring = isFirst ? List.of() : wiring.stream().distinct().sorted(WiringLine.ORDER).toList();
    }

    /** Each section keeps its own format. */
    public static Contract of(List<Section> sections) {
        return new Contract(sections, FORMAT, false, List.of(), List.of(), List.of(), List.of());
    }

    /** What a file of that format can say of it. */
    public Contract inFormat(int other) {
        return new Contract(sections, other, isHttpOnly, accepted, ordered, names, wiring);
    }

    public Contract withHttpOnly(boolean isSo) {
        return new Contract(sections, format, isSo, accepted, ordered, names, wiring);
    }

    public Contract withWiring(List<WiringLine> lines) {
        return new Contract(sections, format, isHttpOnly, accepted, ordered, names, lines);
    }

    /** The latest format for which all its sections say enough. */
    public int knownFormat() {
        return sections.stream().mapToInt(Section::format).min().orElse(format);
    }

    public Contract overHttp() {
        return of(sections.stream().map(Section::overHttp).toList());
    }

    /**
     * Reads the text of a file.
     *
     * @throws IllegalArgumentException if it is damaged; the message begins with the line
     */
    public static Contract parse(String text) {
        return new ContractParser().parse(text);
    }

    /**
     * Reads a file.
     *
     * @throws IllegalArgumentException if it is damaged; the message names the file and the line
     */
    public static Contract read(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return parse(ContractParser.decode(in));
        } catch (IllegalArgumentException damaged) {
            throw new IllegalArgumentException(file + ", " + damaged.getMessage(), damaged);
        }
    }

    /** The contract of the classes in a folder, or in the root of a jar. */
    public static Contract compiled(Path classes) throws IOException {
        if (!Files.isDirectory(classes.resolve(FOLDER))) {
            return EMPTY;
        }
        var sections = new ArrayList<Section>();
        try (var files = Files.newDirectoryStream(classes.resolve(FOLDER))) {
            for (var file : files) {
                // Some builds delete the class of a removed type, but not its resources.
                if (hasClass(classes, String.valueOf(file.getFileName()))) {
                    sections.addAll(read(file).sections());
                }
            }
        }
        return of(sections);
    }

    private static boolean hasClass(Path classes, String binaryName) {
        return Files.exists(classes.resolve(binaryName.replace('.', '/') + ".class"));
    }

    public boolean isEmpty() {
        return sections.isEmpty();
    }

    public Optional<Section> section(String javaName) {
        return sections.stream().filter(each -> each.javaName().equals(javaName)).findFirst();
    }

    /** The text of the file. */
    public String text() {
        return ContractWriter.write(inFormat(knownFormat()));
    }
}
