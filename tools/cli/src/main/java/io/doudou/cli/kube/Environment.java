package io.doudou.cli.kube;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.SystemFolder;
import io.doudou.hosted.ProgramVariables;
import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The Kubernetes files of one service for one profile, in the layout of Kustomize. The folder
 * {@code deploy/NAME} has the {@link Rendering}, and a kustomization with the team's own edits.
 *
 * @param home the folder of the service
 * @param name the value of {@code GDD_ENV}, or {@code default} without one
 */
public record Environment(Path home, String name) {

    static final String FOLDER = "deploy";
    static final String COMMON = "common";
    static final String KUSTOMIZATION = "kustomization.yaml";
    static final String RENDERED = "rendered.yaml";

    /** The annotation of a workload that names its environment. */
    static final String[] MARK = {"metadata", "annotations", "doudou.io/environment"};

    /** The fact that lists the programs, in the files of a system as one process. */
    static final String PROGRAMS = "one process";

    private static final String DEFAULT = "default";

    /** The environment that the variables of the command choose. */
    public static Environment of(Path home, Map<String, String> variables) {
        var profile = variables.getOrDefault(Settings.ENVIRONMENT.key(), "");
        var _ = Failure.ifInvalid(() -> Settings.none().with(Settings.ENVIRONMENT, profile));
        return new Environment(home, profile.isEmpty() ? DEFAULT : profile);
    }

    /** The environment to which a folder or a file in it belongs. */
    public static Optional<Environment> at(Path path) {
        var absolute = path.toAbsolutePath().normalize();
        var isFile = absolute.endsWith(RENDERED) || absolute.endsWith(KUSTOMIZATION);
        var folder = isFile ? absolute.resolve("..").normalize() : absolute;
        var home = folder.resolve("../..").normalize();
        return Optional.of(new Environment(home, String.valueOf(folder.getFileName())))
                .filter(it -> it.folder().equals(folder) && it.exists());
    }

    /** Those that were rendered for a service, sorted by name. */
    public static List<Environment> all(Path home) {
        return Optional.ofNullable(home.resolve(FOLDER).toFile().list()).stream()
                .flatMap(Stream::of)
                .sorted()
                .map(name -> new Environment(home, name))
                .filter(Environment::exists)
                .toList();
    }

    /** Whether it was rendered. A file of the same name from another tool does not count. */
    public boolean exists() {
        return !fact("service").isEmpty();
    }

    public Path folder() {
        return home.resolve(FOLDER).resolve(name);
    }

    /** The file with all generated objects. */
    public Path rendered() {
        return folder().resolve(RENDERED);
    }

    /** The value of {@code GDD_ENV}. */
    public String profile() {
        return name.equals(DEFAULT) ? "" : name;
    }

    /** The beginning of a command for this environment. */
    public String command() {
        return profile().isEmpty() ? "doudou svc" : "GDD_ENV=" + name + " doudou svc";
    }

    /** The settings of its files, without those of the process. */
    PodSettings settings() {
        return PodSettings.committed(home, profile(), Map.of());
    }

    /** The values of its files, among which those with the prefix of the service come first. */
    public Map<String, String> variables() {
        var all = settings().values();
        return ProgramVariables.over(ProgramVariables.own(BuiltSystem.nameOf(home), all), all);
    }

    /** The settings from which its pods get theirs: of all programs, if they are one process. */
    PodSettings ofWorkload(Map<String, String> overrides) {
        return programs().isEmpty()
                ? PodSettings.committed(home, profile(), overrides)
                : new ProcessProfile(this, programs(), overrides).ofPods();
    }

    /** The folders of the programs, if these are the files of a system as one process. */
    List<Path> programs() {
        return Stream.of(fact(PROGRAMS).split(", "))
                .filter(it -> !it.isEmpty())
                .map(home::resolveSibling)
                .toList();
    }

    /** That of the gateway, if the system around this folder was last pushed as one process. */
    public Optional<Environment> ofOneProcess() {
        return SystemFolder.around(home).stream()
                .flatMap(system -> system.modules().stream())
                .map(module -> new Environment(module, name))
                .filter(it -> !it.programs().isEmpty())
                .findFirst();
    }

    /** Throws a {@link Failure} if only other profiles have a file. */
    public void requireProfile() {
        settings().requireProfile();
    }

    /** Whether the profile has neither a secret nor its file. */
    public boolean lacksChosen(String secret) {
        var own = settings();
        return Stream.of(secret, secret + PodSettings.FILE)
                .noneMatch(it -> own.isChosen(it) && !own.value(it).isEmpty());
    }

    /** The files of the profile that the last rendering has read, and that this clone lacks. */
    List<String> missingFiles() {
        return Stream.of(fact("profile").split(", "))
                .filter(file -> !file.isEmpty() && !Files.isRegularFile(home.resolve(file)))
                .toList();
    }

    /** The value of a line such as {@code # service: orders} at the top of the rendered file. */
    String fact(String key) {
        if (!Files.isRegularFile(rendered())) {
            return "";
        }
        var prefix = "# " + key + ":";
        return FileText.of(FileTree.read(rendered()))
                .text()
                .lines()
                .takeWhile(line -> line.startsWith("#"))
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .map(line -> line.substring(prefix.length()).strip())
                .orElse("");
    }

    /**
     * The settings with which the pods of a service run, as far as its Kubernetes files or the
     * profile have them. All are texts.
     */
    public Settings ofPods() {
        var committed = settings();
        var values = new TreeMap<String, String>();
        var service = Manifests.serviceName(home);
        var variables = Map.of(Settings.ENVIRONMENT.key(), profile());
        var file =
                exists()
                        ? Optional.of(rendered()).filter(_ -> !missingFiles().isEmpty())
                        : Manifests.existing(home, service, variables);
        file.flatMap(ManifestTree::readToEdit)
                .ifPresentOrElse(
                        tree -> values.putAll(ContainerSettings.of(tree, service).texts()),
                        () -> values.putAll(committed.shipped()));
        return asSettings(values);
    }

    static Settings asSettings(Map<String, String> values) {
        var settings = Settings.none();
        for (var entry : values.entrySet()) {
            settings = settings.with(Option.text(entry.getKey(), ""), entry.getValue());
        }
        return settings;
    }
}
