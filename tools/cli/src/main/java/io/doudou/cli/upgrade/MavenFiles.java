package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.edit.XmlText;
import io.doudou.cli.edit.XmlText.Element;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.release.StricterRule;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private static final Pattern OVERRIDE = Pattern.compile("-D([\\w.-]+)=(\\S+)");

    private final Path root;
    private final Map<Path, XmlText> poms = new LinkedHashMap<>();

    /**
     * @throws Failure when a POM cannot be read
     */
    MavenFiles(Path root) {
        this.root = root;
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
        heirs().stream()
                .filter(it -> !it.text("version").equals(version))
                .forEach(this::keepOwnVersion);
        set(new PomVersions(elements().toList()).places(), version);
    }

    /** A project without a version of its own has that of its parent. */
    private void keepOwnVersion(PomElement parent) {
        var project = parent.xml().root(PomElement.ROOT);
        if (project.child("version").isEmpty()) {
            var line = "<version>" + parent.text("version") + "</version>\n";
            poms.put(parent.file(), parent.xml().withLast(project, 0, line));
        }
    }

    @Override
    public boolean setDefaults(String release) {
        set(defaultsProperties().toList(), release);
        set(defaultsArguments().toList(), DEFAULTS_ARGUMENT + release);
        heirs().forEach(parent -> addProperty(parent.file(), StricterRule.PROPERTY, release));
        var passing =
                Stream.concat(
                                heirs().stream(),
                                elements().filter(it -> it.text().startsWith(DEFAULTS_ARGUMENT)))
                        .toList();
        return !passing.isEmpty()
                && elements()
                        .filter(it -> it.is("artifactId") && it.text().equals("doudou-generator"))
                        .allMatch(generator ->
                                passing.stream().anyMatch(it -> it.encloses(generator)));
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

    /** The {@code parent} elements that name Doudou's. */
    private List<PomElement> heirs() {
        return elements()
                .filter(it -> it.is("parent") && it.text("artifactId").equals("doudou-parent"))
                .toList();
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
    public List<String> removeReleaseFolders() {
        var removed = new ArrayList<String>();
        var lists = elements().filter(it -> it.is("repositories") || it.is("pluginRepositories"));
        for (var list : lists.toList().reversed()) {
            var folders = list.children().filter(MavenFiles::isReleaseFolder).toList();
            folders.forEach(folder -> removed.add(folder.text("url")));
            boolean isAll =
                    !folders.isEmpty() && folders.size() == list.element().children().size();
            (isAll ? List.of(list) : folders.reversed()).forEach(this::remove);
        }
        return removed.reversed().stream().distinct().toList();
    }

    private static boolean isReleaseFolder(PomElement repository) {
        return RELEASE_FOLDER.matcher(repository.text("url")).matches();
    }

    private void remove(PomElement place) {
        poms.computeIfPresent(place.file(), (_, xml) -> xml.without(place.element()));
    }

    @Override
    public List<Leftover> leftovers(String version) {
        var found = new ArrayList<Leftover>();
        for (var file : ProjectFiles.below(root)) {
            if (file.endsWith(".mvn/maven.config")) {
                found.addAll(overrides(file, version));
            } else if (file.endsWith("pom.xml") && !poms.containsKey(file)) {
                found.addAll(ofOtherProject(file, version));
            }
        }
        return found;
    }

    private List<Leftover> overrides(Path config, String version) {
        var text = FileText.of(FileTree.read(config));
        var names = new PomVersions(elements().toList()).propertyNames();
        return OVERRIDE.matcher(text.text())
                .results()
                .filter(match ->
                        names.contains(match.group(1))
                                && Versions.isEarlier(match.group(2), version))
                .map(match -> Leftover.at(config, text, match.start(), match.group(2)))
                .toList();
    }

    private static List<Leftover> ofOtherProject(Path pom, String version) {
        try {
            return new PomVersions(PomElement.all(pom, PomElement.read(pom)).toList())
                    .places().stream()
                            .filter(it -> Versions.isEarlier(it.text(), version))
                            .map(it ->
                                    Leftover.at(
                                            pom, it.xml().file(), it.element().begin(), it.text()))
                            .toList();
        } catch (Failure notUnderstood) {
            return List.of(); // Such as a template; it is no part of this build.
        }
    }

    /** Maven's compiler plugin notices other libraries, but not other options. */
    @Override
    public List<Path> buildStates() {
        return poms.keySet().stream()
                .map(pom -> pom.resolveSibling("target/maven-status"))
                .toList();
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
