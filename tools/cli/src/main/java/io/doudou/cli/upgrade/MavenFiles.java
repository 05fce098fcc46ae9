package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.edit.XmlText;
import io.doudou.cli.edit.XmlText.Element;
import io.doudou.cli.project.Failure;
import io.doudou.release.StricterRule;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The POMs of a project, also those of modules in profiles. */
final class MavenFiles implements BuildFiles {

    private static final String PROPERTIES = "properties";
    private static final String DEFAULTS_ARGUMENT = "-A" + StricterRule.PROPERTY + "=";
    private static final String DEFAULTS_REFERENCE = "${" + StricterRule.PROPERTY + "}";

    private static final Pattern RELEASE_FOLDER =
            Pattern.compile("file:.*/doudou-[^/]+/repository/?");

    private final Map<Path, XmlText> poms = new LinkedHashMap<>();

    /**
     * @throws Failure when a POM cannot be read
     */
    MavenFiles(Path root) {
        add(root.resolve("pom.xml"));
    }

    private void add(Path file) {
        if (poms.containsKey(file)) {
            return;
        }
        var xml = PomElement.read(file);
        poms.put(file, xml);
        for (var list : PomElement.all(file, xml).filter(it -> it.is("modules")).toList()) {
            for (var module : list.children().toList()) {
                var path = file.resolveSibling(module.text()).normalize();
                var pom = Files.isDirectory(path) ? path.resolve("pom.xml") : path;
                // The lists of plugins, such as that of jlink's modules, name no files.
                if (Files.isRegularFile(pom)) {
                    add(pom);
                }
            }
        }
    }

    @Override
    public Set<String> versions() {
        return Set.copyOf(
                new PomVersions(elements().toList())
                        .places().stream().map(PomElement::text).toList());
    }

    @Override
    public Set<String> defaults() {
        var arguments =
                defaultsArguments().map(it -> it.text().substring(DEFAULTS_ARGUMENT.length()));
        return Set.copyOf(
                Stream.concat(defaultsProperties().map(PomElement::text), arguments).toList());
    }

    @Override
    public void setVersion(String version) {
        set(new PomVersions(elements().toList()).places(), version);
    }

    @Override
    public boolean setDefaults(String release) {
        set(defaultsProperties().toList(), release);
        set(defaultsArguments().toList(), DEFAULTS_ARGUMENT + release);
        var heirs = elements().filter(MavenFiles::isDoudouParent).map(PomElement::file).toList();
        heirs.forEach(file -> addProperty(file, StricterRule.PROPERTY, release));
        return !heirs.isEmpty()
                || elements().anyMatch(it -> it.text().startsWith(DEFAULTS_ARGUMENT));
    }

    private Stream<PomElement> defaultsProperties() {
        return PomElement.properties(elements(), StricterRule.PROPERTY);
    }

    /** The compiler's arguments with a value of their own. */
    private Stream<PomElement> defaultsArguments() {
        return elements()
                .filter(it -> it.text().startsWith(DEFAULTS_ARGUMENT))
                .filter(it -> !it.text().endsWith(DEFAULTS_REFERENCE));
    }

    private static boolean isDoudouParent(PomElement element) {
        return element.is("parent") && element.isOfDoudou();
    }

    private void addProperty(Path file, String name, String value) {
        poms.computeIfPresent(
                file,
                (_, xml) -> {
                    var project = xml.root(PomElement.ROOT);
                    var line = "<%s>%s</%s>\n".formatted(name, value, name);
                    var properties = project.child(PROPERTIES);
                    if (properties.isEmpty()) {
                        return xml.withLast(project, 0, xml.element(PROPERTIES, line));
                    }
                    var isSet = properties.get().child(name).isPresent();
                    return isSet ? xml : xml.withLast(properties.get(), 1, line);
                });
    }

    @Override
    public String defaultsStep(String release) {
        return "Add <arg>%s%s</arg> to the compilerArgs of maven-compiler-plugin."
                .formatted(DEFAULTS_ARGUMENT, release);
    }

    @Override
    public String buildCommand() {
        return "mvn package";
    }

    @Override
    public Optional<String> removeReleaseFolders() {
        var removed = new ArrayList<String>();
        var lists = elements().filter(it -> it.is("repositories") || it.is("pluginRepositories"));
        for (var list : lists.toList().reversed()) {
            var folders = list.children().filter(MavenFiles::isReleaseFolder).toList();
            folders.forEach(folder -> removed.add(folder.text("url")));
            boolean isAll =
                    !folders.isEmpty() && folders.size() == list.element().children().size();
            (isAll ? List.of(list) : folders.reversed()).forEach(this::remove);
        }
        return removed.stream().findFirst();
    }

    private static boolean isReleaseFolder(PomElement repository) {
        return RELEASE_FOLDER.matcher(repository.text("url")).matches();
    }

    private void remove(PomElement place) {
        poms.computeIfPresent(place.file(), (_, xml) -> xml.without(place.element()));
    }

    /** From the end of each file, so that the positions of the others stay valid. */
    private void set(List<PomElement> places, String text) {
        for (var place : places.reversed()) {
            Element element = place.element();
            poms.computeIfPresent(place.file(), (_, xml) -> xml.withText(element, text));
        }
    }

    private Stream<PomElement> elements() {
        return poms.entrySet().stream().flatMap(it -> PomElement.all(it.getKey(), it.getValue()));
    }

    @Override
    public Map<Path, FileText> files() {
        var files = new LinkedHashMap<Path, FileText>();
        poms.forEach((path, xml) -> files.put(path, xml.file()));
        return files;
    }
}
