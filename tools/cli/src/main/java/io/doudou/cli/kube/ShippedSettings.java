package io.doudou.cli.kube;

import io.doudou.cli.edit.FileText;
import io.doudou.cli.kube.ContainerSettings.Text;
import io.doudou.cli.kube.ContainerSettings.Unknown;
import io.doudou.cli.kube.ContainerSettings.Value;
import io.doudou.cli.project.BuiltSystem;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.SystemFolder;
import io.doudou.hosted.ProgramVariables;
import io.doudou.option.SettingsFiles;
import io.doudou.system.SystemOptions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a command knows of the settings with which a shipped program will run. A setting has a known
 * value, is known to have none, or is unknown, as that of a Secret or of a patch is.
 */
public final class ShippedSettings {

    /** The line of a settings file that accepts findings. It is no setting of the program. */
    public static final String ACCEPT = "DOUDOU_ACCEPT";

    /** Those of a program that gets all its settings where it runs. */
    public static final ShippedSettings UNKNOWN =
            new ShippedSettings("", _ -> Optional.empty(), false);

    /** With these words, a patch may give the pods settings that it does not name. */
    private static final Set<String> OPAQUE = Set.of("envFrom", "envs", "args", "command");

    private final String origin;
    private final Function<String, Optional<Value>> values;
    private final boolean isComplete;

    private ShippedSettings(
            String origin, Function<String, Optional<Value>> values, boolean isComplete) {
        this.isComplete = isComplete;
        this.origin = origin;
        this.values = values;
    }

    /**
     * Those of a packed folder: the file of {@code svc settings} if that has run for the
     * environment, and else only the profile.
     */
    public static ShippedSettings ofProfile(Environment environment) {
        var keys = MachineSettings.keysFile(environment.profile());
        if (SystemFolder.around(environment.home())
                .filter(it -> Files.exists(it.root().resolve(keys)))
                .isPresent()) {
            return onMachine(environment, Map.of());
        }
        var files = environment.settings().filesOfProfile();
        if (files.isEmpty()) {
            return UNKNOWN;
        }
        var all = new HashMap<String, String>();
        files.reversed().forEach(file -> all.putAll(SettingsFiles.variables(file)));
        return new ShippedSettings(
                "with only .env." + environment.profile(),
                name -> Optional.ofNullable(all.get(name)).map(Text::new),
                true);
    }

    /** Those of a program in one process, with the file of {@code svc settings}. */
    public static ShippedSettings inOneProcess(Environment environment) {
        if (environment.profile().isEmpty()) {
            return UNKNOWN;
        }
        var isLocal = environment.settings().value("GDD_BROKER").matches("|memory");
        return onMachine(environment, isLocal ? Map.of("GDD_BROKER", new Text("http")) : Map.of());
    }

    private static ShippedSettings onMachine(Environment environment, Map<String, Value> decided) {
        var all = new HashMap<String, Value>();
        environment.settings().values().forEach((name, value) -> all.put(name, new Text(value)));
        all.putAll(decided);
        all.put(SystemOptions.GATEWAY_KEY.key(), new Unknown());
        all.putIfAbsent(PodSettings.MANAGE_PASS, new Unknown());
        all.putIfAbsent("GDD_MANAGE_PORT", new Unknown());
        all.putIfAbsent(PodSettings.GOSSIP_KEY, new Unknown());
        return new ShippedSettings(
                "in " + environment.name(), name -> Optional.ofNullable(all.get(name)), true);
    }

    /** Those of the pods, by the Kubernetes files that were last written. */
    public static ShippedSettings ofPods(Environment environment, Map<String, String> variables) {
        var process = environment.ofOneProcess();
        if (process.isPresent()) {
            return ofPods(
                    process.get(), ProgramVariables.prefix(BuiltSystem.nameOf(environment.home())));
        }
        var home = environment.home();
        var service = Manifests.serviceName(home);
        var isRendered = environment.exists();
        var profile = isRendered ? environment.settings() : PodSettings.ofProfile(home, variables);
        var unknown = isRendered ? wordsOfPatches(environment) : secretsOf(profile);
        if (profile.isBehindGateway()) {
            unknown.add(SystemOptions.GATEWAY_KEY.key());
        }
        return isRendered
                ? ofFile(environment.rendered(), service, unknown, "in " + environment.name())
                : Manifests.existing(home, service, variables)
                        .map(file -> ofFile(file, service, unknown, "in " + file.getFileName()))
                        .orElse(UNKNOWN);
    }

    /** Those of the program with this prefix, in the pods of one process. */
    private static ShippedSettings ofPods(Environment process, String prefix) {
        var unknown = wordsOfPatches(process);
        unknown.add(SystemOptions.GATEWAY_KEY.key());
        var all =
                ofFile(
                        process.rendered(),
                        Manifests.serviceName(process.home()),
                        unknown,
                        "in " + process.name());
        return new ShippedSettings(
                all.origin,
                name -> all.values.apply(prefix + name).or(() -> all.values.apply(name)),
                all.isComplete);
    }

    /** The Secret of a single manifest gets these at the deployment. */
    private static Set<String> secretsOf(PodSettings profile) {
        var names = new HashSet<>(profile.shipped().keySet());
        names.addAll(profile.examples());
        names.removeIf(name -> !profile.looksSecret(name) && name.startsWith("GDD_"));
        return names;
    }

    private static ShippedSettings ofFile(
            Path file, String service, Set<String> unknown, String origin) {
        ManifestTree tree;
        try {
            tree = ManifestTree.read(file);
        } catch (Failure template) {
            return UNKNOWN;
        }
        var container = ContainerSettings.of(tree, service);
        return new ShippedSettings(
                origin,
                name -> unknown.contains(name) ? Optional.of(new Unknown()) : container.get(name),
                Collections.disjoint(OPAQUE, unknown) && !importsOthers(tree, service));
    }

    /** Whether the pods get all keys of an object that neither the file nor the command fills. */
    private static boolean importsOthers(ManifestTree tree, String service) {
        var maps =
                tree.objects("ConfigMap").stream()
                        .map(it -> it.at("metadata", "name").text())
                        .toList();
        return tree.container(service).at("envFrom").items().stream()
                .filter(it -> !maps.contains(it.at("configMapRef", "name").text()))
                .map(it -> it.at("secretRef", "name").text())
                .anyMatch(it -> !it.equals(service) && !it.startsWith("doudou-system."));
    }

    /** Applying the patches would need kubectl, so a setting that they name is unknown. */
    private static Set<String> wordsOfPatches(Environment environment) {
        var folders = new ArrayList<>(List.of(environment.folder()));
        folders.add(environment.folder().resolveSibling(Environment.COMMON));
        SystemFolder.around(environment.home())
                .map(it -> new Environment(it.root(), environment.name()).folder())
                .ifPresent(it -> folders.add(it.resolve(Environment.COMMON)));
        var words = new HashSet<String>();
        for (var folder : folders) {
            filesIn(folder)
                    .filter(file -> !file.equals(environment.rendered()))
                    .flatMap(file -> FileText.of(FileTree.read(file)).text().lines())
                    .filter(line -> !line.strip().startsWith("#"))
                    .forEach(line -> words.addAll(List.of(line.split("\\W+"))));
        }
        return words;
    }

    private static Stream<Path> filesIn(Path folder) {
        try {
            return Files.isDirectory(folder) ? FileTree.files(folder).stream() : Stream.empty();
        } catch (IOException broken) {
            throw new Failure("cannot read " + folder + ": " + broken, broken);
        }
    }

    /** Says where the values are from, such as {@code in prod}; empty if none is known. */
    public String origin() {
        return origin;
    }

    /** Whether a setting that the files do not name has no value. */
    public boolean isComplete() {
        return isComplete;
    }

    /** A copy for a program that has further sources of settings. */
    public ShippedSettings amongOthers() {
        return new ShippedSettings(origin, values, false);
    }

    /** The value in lower case, or the empty string for none; absent if it is unknown. */
    public Optional<String> value(String name) {
        return switch (values.apply(name).orElse(isComplete ? new Text("") : new Unknown())) {
            case Text(var text) -> Optional.of(text.strip().toLowerCase(Locale.ROOT));
            case Unknown _ -> Optional.empty();
        };
    }

    /** Whether the setting is known to match a regular expression. */
    public boolean is(String name, String pattern) {
        return value(name).filter(it -> it.matches(pattern)).isPresent();
    }

    /** Whether it is known that none of the settings has a value, not even in a file. */
    public boolean lacks(String... names) {
        return withFiles(names).allMatch(it -> is(it, ""));
    }

    /** Whether the files give one of the settings a value, known or not. */
    public boolean hasAny(String... names) {
        return withFiles(names).anyMatch(it -> values.apply(it).isPresent() && !is(it, ""));
    }

    private static Stream<String> withFiles(String... names) {
        return Stream.of(names).flatMap(it -> Stream.of(it, it + PodSettings.FILE));
    }
}
