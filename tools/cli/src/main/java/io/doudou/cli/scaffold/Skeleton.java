package io.doudou.cli.scaffold;

import io.doudou.cli.edit.Templates;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Names;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files of a new project: templates beside this class, with names filled in. The file {@code
 * index} lists the templates and their paths.
 */
public final class Skeleton {

    private static final String INSTALL_HINT =
            "<!-- Not found? Unzip the release of Doudou with this version, and run its install."
                    + " -->";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{doudou:(\\w+)}");

    private final Map<String, String> values;
    private final String index;

    /** The files of a project with these names, for this version of Doudou. */
    public Skeleton(Names names, String doudouVersion) {
        this(names, doudouVersion, false, Optional.empty());
    }

    /**
     * A project that may have a database.
     *
     * @param hasDatabase whether its service stores its data in tables
     * @param type what the service stores; empty: guessed from its name
     * @throws Failure when {@code type} is not one word, or its name is taken
     */
    public Skeleton(Names names, String doudouVersion, boolean hasDatabase, Optional<String> type) {
        this.index = hasDatabase ? "database-index" : "index";
        var subject =
                type.map(chosen -> StoredType.chosen(chosen, names.type()))
                        .orElseGet(() -> StoredType.of(names.type()));
        this.values = new HashMap<>();
        values.putAll(subject.words());
        values.putAll(subject.columns());
        values.putAll(
                Map.of(
                        "project", names.project(),
                        "type", names.type(),
                        "package", names.packageName(),
                        "path", names.packagePath(),
                        "service", names.service(),
                        "version", doudouVersion,
                        "dependency", hasDatabase ? part("database-dependency.xml") : "",
                        "database", hasDatabase ? part("database-env") : "",
                        "ignored", hasDatabase ? "\n/data/" : ""));
        var page = subject.type() + "Page";
        values.put("Page", page.equals(names.type()) ? subject.type() + "List" : page);
        values.put("public", "");
        values.put("publicImport", "");
        values.put("defaults", defaultsOf(doudouVersion));
        values.put("target", "service/target");
        values.put("jar", names.project() + "-service");
    }

    private Skeleton(Map<String, String> values, String index) {
        this.values = Map.copyOf(values);
        this.index = index;
    }

    /** The files of a single-module project other than its POM and sources. */
    static Skeleton ofOneModule(Names names, String doudouVersion, boolean hasDatabase) {
        var whole = new Skeleton(names, doudouVersion, hasDatabase, Optional.empty());
        var values = new HashMap<>(whole.values);
        values.put("target", "target");
        // These programs have no example rows.
        values.computeIfPresent(
                "database", (_, lines) -> lines.replace("\nH2_EXAMPLE_ROWS=true", ""));
        values.put("jar", names.project());
        return new Skeleton(values, "module-index");
    }

    /** The files of a gateway's project other than its POM. */
    static Skeleton ofGateway(Names names, String doudouVersion) {
        var module = ofOneModule(names, doudouVersion, false);
        return new Skeleton(module.values, "gateway-index");
    }

    /** The files at the root of a new system. */
    public static Skeleton ofSystem(Names names, String doudouVersion) {
        return new Skeleton(names, doudouVersion)
                .with("ignored", "\n/*/data/")
                .listing("system-index");
    }

    /** The name of the type that the service stores. */
    String storedType() {
        return filled("${doudou:Subject}");
    }

    /** A copy with another value for a placeholder. */
    Skeleton with(String placeholder, String value) {
        var changed = new HashMap<>(values);
        changed.put(placeholder, value);
        return new Skeleton(changed, index);
    }

    /** A copy with the templates of another index. */
    Skeleton listing(String otherIndex) {
        return new Skeleton(values, otherIndex);
    }

    /** The value of {@code doudou.defaults} in a new project: the numbers of a version. */
    static String defaultsOf(String doudouVersion) {
        return doudouVersion.replaceFirst("-.*", "");
    }

    /** The {@code dependency} elements of a project with a database. */
    static String databaseDependencies() {
        return part("database-dependency.xml").substring(1) + "\n";
    }

    /** An optional part of a file, with a line break before it and none after it. */
    static String part(String name) {
        return "\n" + template(name).stripTrailing().replaceFirst("^\n", "");
    }

    /**
     * A file to create.
     *
     * @param path relative to the project, with slashes
     */
    public record File(String path, String content) {}

    /** All files, in reading order. */
    public List<File> files() {
        var files =
                template(index)
                        .lines()
                        .map(line -> line.split(" +", 2))
                        .map(words ->
                                new File(filled(words[1]), sorted(filled(template(words[0])))))
                        .toList();
        if (files.stream().anyMatch(it -> hidesInterface(it, files))) {
            throw Failure.usageError(
                    filled(
                            "the interface ${doudou:type} would clash with a class that the project"
                                    + " needs; choose another name, such as"
                                    + " ${doudou:project}-service"));
        }
        return files;
    }

    /** Whether a source has another class with the name of the service's interface. */
    private boolean hidesInterface(File file, List<File> all) {
        if (!file.path().endsWith(".java")) {
            return false;
        }
        var own = filled("import ${doudou:package}.${doudou:type};");
        var namesakes =
                file.content()
                        .lines()
                        .filter(it -> isImport(it) && it.endsWith(filled(".${doudou:type};")))
                        .toList();
        boolean usesOwn =
                namesakes.contains(own)
                        || file.content().contains(filled("interface ${doudou:type} "));
        return (usesOwn && namesakes.stream().anyMatch(it -> !it.equals(own)))
                || all.stream().filter(it -> it.path().equals(file.path())).count() > 1;
    }

    /** Sorts the imports, because the position of the project's own ones depends on its package. */
    private static String sorted(String text) {
        return sorted(sorted(text, Skeleton::isStaticImport), Skeleton::isImport);
    }

    private static String sorted(String text, Predicate<String> kind) {
        var lines = text.lines().toList();
        var imports = lines.stream().filter(kind).sorted().iterator();
        return lines.stream()
                .map(line -> kind.test(line) ? imports.next() : line)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static boolean isStaticImport(String line) {
        return line.startsWith("import static ");
    }

    private static boolean isImport(String line) {
        return line.startsWith("import ") && !isStaticImport(line);
    }

    private String filled(String text) {
        return Templates.fill(text, PLACEHOLDER, values);
    }

    /** Adds a comment to a new project's POM on what to do if Maven cannot find Doudou. */
    public static List<File> withInstallHint(List<File> files) {
        return files.stream().map(Skeleton::withInstallHint).toList();
    }

    private static File withInstallHint(File file) {
        if (!file.path().equals("pom.xml")) {
            return file;
        }
        var pom = file.content().replaceFirst("(?m)^( *)<parent>", "$1" + INSTALL_HINT + "\n$0");
        return new File(file.path(), pom);
    }

    private static String template(String name) {
        return Templates.read(Skeleton.class, "skeleton/" + name);
    }
}
