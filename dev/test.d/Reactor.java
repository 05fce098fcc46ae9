import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

/**
 * Selects modules for {@code dev/test}, and prints their folders. The script runs this source file
 * directly in the root of the tree, so it may use only the JDK.
 *
 * <p>{@code all} selects every module. {@code named NAME...} selects these modules and those inside
 * them. {@code affected} reads the paths of changed files from standard input, and selects their
 * modules and all that depend on them.
 */
final class Reactor {

    /** Paths of the files that belong to every module. */
    private static final String SHARED = "pom\\.xml|\\.mvn/.*|dev/stamp/.*";

    /** Modules whose tests read files outside all modules, and the paths of these files. */
    private static final Map<String, String> READERS =
            Map.of(
                    "tools/cli", "doudou|dev/jdk|examples/Hello\\.java",
                    "verification/tidy", "doudou|(docs|dev|\\.ci|\\.github)/.*");

    /** The BOM names every artifact, but is built from none. */
    private static final String BOM = "release/bom";

    private static final int USAGE_ERROR = 2;

    /**
     * A module.
     *
     * @param uses the artifacts that its POM names: parent, dependencies, plugins and processors
     */
    private record Module(String folder, String artifact, Set<String> uses) {

        boolean contains(String path) {
            return (path + "/").startsWith(folder + "/");
        }
    }

    private final List<Module> modules;

    private Reactor(List<Module> modules) {
        this.modules = modules;
    }

    public static void main(String[] arguments) throws IOException {
        var reactor = new Reactor(modulesBelow("", read("")));
        var selected =
                switch (arguments[0]) {
                    case "all" -> reactor.modules.stream();
                    case "named" -> Stream.of(arguments).skip(1).flatMap(reactor::named);
                    case "affected" -> reactor.affectedBy(standardInput()).stream();
                    default -> throw new IllegalArgumentException("Unknown: " + arguments[0]);
                };
        selected.map(Module::folder).distinct().toList().forEach(System.out::println);
    }

    private static List<String> standardInput() throws IOException {
        return new String(System.in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }

    private Stream<Module> named(String name) {
        var ending = "/" + name.replaceAll("^\\./|/$", "");
        var matches = modules.stream().filter(it -> ("/" + it.folder()).endsWith(ending)).toList();
        if (matches.isEmpty()) {
            System.err.println(
                    "dev/test: no lane and no module is called '%s'; see dev/test --help"
                            .formatted(name));
            System.exit(USAGE_ERROR);
        }
        return modules.stream().filter(it -> matches.stream().anyMatch(m -> m.contains(it.folder)));
    }

    private Set<Module> affectedBy(List<String> files) {
        var affected = new LinkedHashSet<Module>();
        var waiting = new ArrayDeque<>(modules.stream().filter(it -> reads(it, files)).toList());
        while (!waiting.isEmpty()) {
            var next = waiting.pop();
            if (affected.add(next)) {
                modules.stream()
                        .filter(it -> it.uses().contains(next.artifact()))
                        .filter(it -> !it.folder().equals(BOM))
                        .forEach(waiting::add);
            }
        }
        return affected;
    }

    private static boolean reads(Module module, List<String> files) {
        var outside = SHARED + "|" + READERS.getOrDefault(module.folder(), SHARED);
        return files.stream().anyMatch(file -> module.contains(file) || file.matches(outside));
    }

    private static List<Module> modulesBelow(String prefix, Element pom) throws IOException {
        var found = new ArrayList<Module>();
        for (var entry : elements(pom.getElementsByTagName("module")).toList()) {
            var folder = prefix + text(entry);
            var project = read(folder);
            found.add(module(folder, project));
            found.addAll(modulesBelow(folder + "/", project));
        }
        return found;
    }

    private static Module module(String folder, Element project) {
        var byOwn =
                elements(project.getElementsByTagName("artifactId"))
                        .collect(
                                Collectors.partitioningBy(
                                        id -> id.getParentNode() == project,
                                        Collectors.mapping(Reactor::text, Collectors.toList())));
        return new Module(folder, byOwn.get(true).getFirst(), Set.copyOf(byOwn.get(false)));
    }

    private static Element read(String folder) throws IOException {
        var pom = Path.of(folder, "pom.xml");
        try {
            var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
            return parser.parse(pom.toFile()).getDocumentElement();
        } catch (SAXException | ParserConfigurationException broken) {
            throw new IOException(pom + " cannot be read: " + broken.getMessage(), broken);
        }
    }

    private static Stream<Element> elements(NodeList nodes) {
        return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
    }

    private static String text(Element element) {
        return element.getTextContent().strip();
    }
}
