package io.doudou.cli;

import io.doudou.cli.code.ApiChanges;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.Project;
import io.doudou.cli.shell.Terminal;
import io.doudou.openapi.DocumentProblem;
import io.doudou.openapi.DocumentSources;
import io.doudou.openapi.DocumentSources.Detail;
import io.doudou.registry.Registry;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/** Generates client interfaces and records from an OpenAPI document. */
@Command(
        name = "client",
        header = "Call a service that has an OpenAPI document: write its interface and records.",
        description = {
            "",
            "Reads OpenAPI 3.1, 3.0 or Swagger 2, as JSON or YAML, with the files that it refers"
                    + " to.",
            "Writes an interface for each tag; the compiler writes the client. Run it again when",
            "the document has changed: files that would be the same are not touched, those that it"
                    + " no",
            "longer has are deleted, and what breaks callers is listed.",
            "",
            "  doudou svc http client -f petstore.yaml",
            "  doudou svc http client -f https://example.com/openapi.json -p shop.payment -e"
                    + " PAYMENT",
            ""
        })
final class OpenApiClientCommand implements Callable<Integer> {

    /** The file names of go-doudou's documents, which are the default for {@code -f}. */
    private static final String DEFAULT_DOCUMENTS = "*_openapi3.json";

    /** Tells the interfaces of this release from those with {@link Detail#FORMER_READING}. */
    private static final String TYPES_MARK = "// Has the types of Doudou 0.3.0";

    private final CommandContext context;
    private final Terminal terminal;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE|URL",
            description = "The document; the only " + DEFAULT_DOCUMENTS + " here if left out.")
    private String document = "";

    @Option(
            names = {"-p", "--pkg"},
            paramLabel = "PACKAGE",
            description =
                    "Package of the sources; 'client' below that of the main class if left out.")
    private String packageName = "";

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME",
            description =
                    "Setting with the address of the service; the last word of the package if left"
                            + " out.")
    private String setting = "";

    @Option(
            names = "--exact",
            description = "Keep all digits of decimals, and name, media type and size of files.")
    private boolean isExact;

    @Option(
            names = "--big-integers",
            description = "Use BigInteger for integers without a format and without limits.")
    private boolean hasBigIntegers;

    @Option(
            names = "--headers",
            description =
                    "Have methods return the headers that the document names, in a Reply around the"
                            + " result.")
    private boolean hasHeaders;

    @Option(
            names = "--gaps",
            description =
                    "Let responses lack members that the document requires, for services that do"
                            + " not keep to it.")
    private boolean hasGaps;

    @Option(
            names = "--check",
            description =
                    "Write nothing, and fail if the document has changed in a way that breaks"
                            + " callers.")
    private boolean isCheck;

    @Option(
            names = "--replace",
            description =
                    "The document has a new name or address: replace the types that were written"
                            + " from the old one.")
    private boolean isReplacing;

    @Option(
            names = "--upgrade",
            description =
                    "Replace the types of an earlier release with the present ones; callers may"
                            + " have to change.")
    private boolean isUpgrading;

    /** A flag of go-doudou, as is the next one. */
    @Option(
            names = {"-l", "--lang"},
            hidden = true)
    private String language = "java";

    @Option(
            names = {"-o", "--omit"},
            hidden = true)
    private boolean omitsEmpty;

    OpenApiClientCommand(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
    }

    @Override
    public Integer call() throws IOException {
        if (omitsEmpty) {
            throw Failure.usageError(
                    "leave out --omit: the client omits what you do not set, and sends the 0, false"
                            + " or \"\" that you do");
        }
        if (!language.equals("java")) {
            terminal.line(terminal.dim("  --lang: the client is in Java, not in " + language));
        }
        var project = Project.containing(context.folder());
        var module =
                project.isSystem()
                        ? project.service(context.folder()).program()
                        : project.mainModule();
        var targetPackage = packageName.isEmpty() ? defaultPackage(module) : packageName;
        if (!SourceVersion.isName(targetPackage)) {
            throw Failure.usageError("'" + targetPackage + "' is not a valid package name");
        }
        if (document.isEmpty()) {
            document = defaultDocument(project).toString();
        }
        var sources = sources(targetPackage, details());
        var folder = module.sources().resolve(targetPackage.replace('.', '/'));
        var origin = origin(project, sources);
        var existing = texts(folder);
        boolean hasFormerReading =
                !isUpgrading
                        && interfaces(existing, origin)
                                .anyMatch(text -> !text.contains(TYPES_MARK));
        if (!isUpgrading && hasFormerTypes(existing, origin)) {
            var details = details();
            details.add(Detail.FORMER_TYPES);
            sources = sources(targetPackage, details);
            terminal.warning(
                    "this client keeps the types of an earlier release, which send null for members"
                        + " that you did not set, and so erase them in a PATCH; run this command"
                        + " with --upgrade, and adapt the callers");
        } else if (hasFormerReading) {
            sources = withFormerReading(targetPackage, sources);
        }
        checkNames(project, folder, existing, sources);
        var before = earlierSources(project, folder, existing, sources, origin);
        var changes = ApiChanges.between(before, sources.files());
        if (!isCheck) {
            for (var file : sources.files().entrySet()) {
                var mark =
                        !hasFormerReading && isInterface(file.getValue())
                                ? TYPES_MARK + ": the command reads this line.\n"
                                : "";
                write(
                        project,
                        folder.resolve(file.getKey()),
                        origin.firstLine() + mark + file.getValue());
                before.remove(file.getKey());
            }
            for (var file : before.keySet()) {
                Files.delete(folder.resolve(file));
                terminal.line("  deleted " + project.relativePath(folder.resolve(file)));
            }
            sources.omissions().forEach(terminal::warning);
        }
        changes.forCallers()
                .forEach(each -> terminal.warning("breaking changes for callers: " + each));
        changes.onTheWire().forEach(each -> terminal.warning("changed on the wire: " + each));
        if (isCheck) {
            return changes.forCallers().isEmpty() && changes.onTheWire().isEmpty() ? 0 : 1;
        }
        var name = serviceName(targetPackage);
        addExample(project, Registry.addressKey(name), sources);
        printUsage(sources, name);
        return 0;
    }

    /**
     * Whether the document's interfaces are from a release that did not write
     * {@code @ExactNumbers}.
     */
    private static boolean hasFormerTypes(Map<String, String> existing, DocumentOrigin origin) {
        return interfaces(existing, origin).anyMatch(text -> !text.contains("ExactNumbers"));
    }

    private static Stream<String> interfaces(Map<String, String> existing, DocumentOrigin origin) {
        return existing.values().stream()
                .filter(text -> DocumentOrigin.nameIn(text).filter(origin::hasName).isPresent())
                .filter(OpenApiClientCommand::isInterface);
    }

    private static boolean isInterface(String source) {
        return source.contains("service.Remote");
    }

    /** Warns only if the former reading makes a difference. */
    private DocumentSources withFormerReading(String targetPackage, DocumentSources present) {
        var details = details();
        details.add(Detail.FORMER_READING);
        var former = sources(targetPackage, details);
        var differing =
                former.files().entrySet().stream()
                        .filter(each -> !each.getValue().equals(present.files().get(each.getKey())))
                        .map(Map.Entry::getKey)
                        .toList();
        if (!differing.isEmpty()) {
            terminal.warning(
                    "this client keeps the types of an earlier release, which miss members or flags of the document in %s; run this command with --upgrade, and adapt the callers"
                            .formatted(String.join(", ", differing)));
        }
        return former;
    }

    /** Refuses to overwrite the project's own classes. */
    private void checkNames(
            Project project, Path folder, Map<String, String> existing, DocumentSources sources) {
        var own = new ArrayList<String>();
        existing.forEach((name, text) -> {
            var source = sources.files().get(name);
            if (source != null && DocumentOrigin.nameIn(text).isEmpty() && !text.equals(source)) {
                own.add(project.relativePath(folder.resolve(name)));
            }
        });
        if (!own.isEmpty()) {
            throw new Failure(
                    "these classes are yours, and the document has types of the same names; choose"
                            + " another package with -p",
                    own);
        }
    }

    /**
     * The sources generated earlier from this document. The package may also contain the project's
     * own classes, and those of other documents.
     */
    private Map<String, String> earlierSources(
            Project project,
            Path folder,
            Map<String, String> existing,
            DocumentSources sources,
            DocumentOrigin origin) {
        var taken = new TreeMap<String, String>();
        for (var name : sources.files().keySet()) {
            DocumentOrigin.nameIn(existing.getOrDefault(name, ""))
                    .filter(other -> !origin.hasName(other))
                    .ifPresent(
                            other -> taken.put(project.relativePath(folder.resolve(name)), other));
        }
        checkOtherDocuments(taken);
        var replaced = new HashSet<>(isReplacing ? taken.values() : List.<String>of());
        replaced.addAll(List.of(origin.name(), origin.formerName()));
        var earlier = new TreeMap<String, String>();
        for (var file : existing.entrySet()) {
            var oldOrigin = DocumentOrigin.nameIn(file.getValue()).filter(replaced::contains);
            if (sources.files().containsKey(file.getKey()) || oldOrigin.isPresent()) {
                earlier.put(file.getKey(), file.getValue());
            }
        }
        return earlier;
    }

    /**
     * Refuses to overwrite types of other documents.
     *
     * @param taken the names of these documents, by the files that would be overwritten
     */
    private void checkOtherDocuments(Map<String, String> taken) {
        if (!taken.isEmpty() && !isReplacing && !isCheck) {
            throw new Failure(
                    "these types are of another document, and this one has types of the same names;"
                            + " choose another package with -p, or add --replace if it is the same"
                            + " document under a new name",
                    taken.entrySet().stream()
                            .map(each -> each.getKey() + " is from " + each.getValue())
                            .toList());
        }
    }

    private DocumentOrigin origin(Project project, DocumentSources sources) {
        if (isUrl()) {
            return DocumentOrigin.ofAddress(document);
        }
        var file = context.resolve(document);
        return file.startsWith(project.root())
                ? DocumentOrigin.inProject(project.relativePath(file))
                : DocumentOrigin.outside(file, sources.title());
    }

    /** The only go-doudou document in the current folder, or else in the project's folder. */
    private Path defaultDocument(Project project) throws IOException {
        var here = defaultDocuments(context.folder());
        var found = here.isEmpty() ? defaultDocuments(project.root()) : here;
        if (found.size() == 1) {
            return context.folder().relativize(found.getFirst());
        }
        throw new Failure(
                Failure.USAGE_ERROR,
                found.isEmpty()
                        ? "there is no %s in %s; name the document with -f FILE or -f URL"
                                .formatted(DEFAULT_DOCUMENTS, context.folder())
                        : "there are several documents; choose one with -f",
                found.stream().map(project::relativePath).toList());
    }

    private static List<Path> defaultDocuments(Path folder) throws IOException {
        var found = new ArrayList<Path>();
        try (var files = Files.newDirectoryStream(folder, DEFAULT_DOCUMENTS)) {
            files.forEach(found::add);
        }
        return found.stream().filter(Files::isRegularFile).sorted().toList();
    }

    /** The existing sources by file name. */
    private static Map<String, String> texts(Path folder) throws IOException {
        var texts = new TreeMap<String, String>();
        if (Files.isDirectory(folder)) {
            try (var files = Files.newDirectoryStream(folder, "*.java")) {
                for (var file : files) {
                    texts.put(String.valueOf(file.getFileName()), Files.readString(file));
                }
            }
        }
        return texts;
    }

    private static String defaultPackage(Module module) {
        var main = module.mainClass().orElse("");
        return main.substring(0, main.lastIndexOf('.') + 1) + "client";
    }

    private DocumentSources sources(String targetPackage, Set<Detail> details) {
        var shown = isUrl() ? DocumentOrigin.withoutQuery(document) : document;
        try (var step = terminal.step("Reading " + shown)) {
            var sources = withOperations(DocumentSources.toCall(address(), targetPackage, details));
            step.done();
            return sources;
        } catch (DocumentProblem wrong) {
            throw new Failure(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    /** Rejects a document without a supported operation, and says why. */
    static DocumentSources withOperations(DocumentSources sources) {
        if (sources.services().isEmpty()) {
            throw new Failure("the document has no operations", sources.omissions());
        }
        return sources;
    }

    private Set<Detail> details() {
        var details = EnumSet.noneOf(Detail.class);
        if (isExact) {
            details.add(Detail.VALUES);
        }
        if (hasBigIntegers) {
            details.add(Detail.BIG_INTEGERS);
        }
        if (hasHeaders) {
            details.add(Detail.HEADERS);
        }
        if (hasGaps) {
            details.add(Detail.GAPS);
        }
        return details;
    }

    private URI address() {
        if (isUrl()) {
            return URI.create(document.replace(" ", "%20"));
        }
        return FileTree.require(context.folder().resolve(document)).toUri();
    }

    private boolean isUrl() {
        return document.matches("(?i)https?://.*");
    }

    private void write(Project project, Path file, String text) throws IOException {
        ProjectCode.write(project, terminal, file, text.getBytes(StandardCharsets.UTF_8));
    }

    private static String address(DocumentSources sources) {
        return sources.address().isEmpty() ? "http://localhost:8080" : sources.address();
    }

    /** The service name for {@code application.client}. */
    private String serviceName(String targetPackage) {
        var name = setting.isEmpty() ? Names.simpleName(targetPackage) : setting;
        return name.toLowerCase(Locale.ROOT);
    }

    /** Adds the settings to {@code .env.example}. */
    private void addExample(Project project, String key, DocumentSources sources)
            throws IOException {
        var file = project.root().resolve(".env.example");
        var text = Files.exists(file) ? Files.readString(file) : "";
        var lines = new StringBuilder(text.isEmpty() || text.endsWith("\n") ? text : text + "\n");
        for (var address : addresses(key, sources).entrySet()) {
            var name = address.getKey();
            if (text.lines().noneMatch(line -> line.startsWith(name + "="))) {
                lines.append(name).append('=').append(address.getValue()).append('\n');
                for (var login : sources.logins()) {
                    lines.append("# ").append(name).append("_LOGIN=").append(login).append('\n');
                }
            }
        }
        if (lines.length() > text.length() + 1) {
            write(project, file, lines.toString());
        }
    }

    /** The address settings: first the service's, then those of other servers. */
    private static Map<String, String> addresses(String key, DocumentSources sources) {
        var addresses = new LinkedHashMap<String, String>();
        addresses.put(key, address(sources));
        for (var server : sources.servers().entrySet()) {
            addresses.put(Registry.addressKey(key + "-" + server.getKey()), server.getValue());
        }
        return addresses;
    }

    private void printUsage(DocumentSources sources, String service) {
        var key = Registry.addressKey(service);
        terminal.blank();
        terminal.line("Call it in the main class:");
        for (var type : sources.services()) {
            terminal.line("  " + type + "Client.of(application.client(\"" + service + "\"))");
        }
        terminal.line("Its address is a setting:");
        addresses(key, sources)
                .forEach((name, address) -> terminal.line("  " + name + "=" + address));
        if (!sources.logins().isEmpty()) {
            var choice = sources.logins().size() > 1 ? ", one of" : "";
            terminal.line("So are the credentials" + choice + ":");
            sources.logins().forEach(each -> terminal.line("  " + key + "_LOGIN=" + each));
        }
    }
}
