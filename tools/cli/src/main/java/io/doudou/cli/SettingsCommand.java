package io.doudou.cli;

import io.doudou.cli.feature.EnvText;
import io.doudou.cli.feature.SigningKey;
import io.doudou.cli.feature.Variable;
import io.doudou.cli.kube.Environment;
import io.doudou.cli.kube.MachineSettings;
import io.doudou.cli.kube.RetiredKeys;
import io.doudou.cli.pack.EnvironmentFile;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Service;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.option.SettingsFiles;
import io.doudou.wiring.SystemKeys;
import io.doudou.wiring.SystemProgram.Trait;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/** The command {@code doudou svc settings}: writes what a system needs on plain machines. */
@Command(
        name = "settings",
        header = "Write the settings and keys of a system for machines without Kubernetes.",
        description = {
            "",
            "Run it at the root of a system. Writes target/settings/NAME.env for each packed"
                    + " program:",
            "the settings of .env.example and of the profile that GDD_ENV names, the wiring, and",
            "keys. New keys are kept in .env.PROFILE.keys, so that a second run gives the same.",
            "",
            "  GDD_ENV=prod doudou svc settings",
            "  GDD_ENV=prod doudou svc settings --one-process",
            ""
        })
final class SettingsCommand implements Callable<Integer> {

    private final CommandContext context;

    @Option(
            names = OneProcessBuild.FLAG,
            description = "Write one file, for the program of svc pack --one-process.")
    private boolean oneProcess;

    SettingsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        OneProcessBuild.requireSystem(context, "svc settings");
        var profile = Environment.of(context.folder(), context.environment()).profile();
        if (profile.isEmpty() || profile.equals("example")) {
            throw Failure.usageError(
                    "name the environment, as in: GDD_ENV=prod doudou svc settings");
        }
        SystemSettings.restore(context);
        var services = ProjectContracts.build(context.services(), context);
        var build = new SystemBuild(context, services);
        build.system().orElseThrow().check(context.terminal());
        var keysFile = context.folder().resolve(MachineSettings.keysFile(profile));
        var earlier = read(keysFile);
        var keys = new SystemKeys(earlier);
        var files = files(services, build, keys);
        // The keys first: files whose keys are lost could never be written again.
        if (!keys.all().equals(earlier)) {
            requireUntracked(keysFile, "remove it from git");
            EnvironmentFile.write(
                    keysFile,
                    EnvironmentFile.text(
                            "Secret keys of doudou svc settings. Keep this file.", keys.all()));
            show(keysFile, "has the keys; keep it, and keep it secret");
        }
        warnOfVariables(files);
        write(files);
        // These come last, where they are read.
        var file = String.valueOf(keysFile.getFileName());
        RetiredKeys.among(earlier.keySet(), build.system().orElseThrow().model())
                .forEach(it -> warnOfRetired(it, file));
        warnOfNewKeys(earlier.keySet(), keys.all().keySet(), profile);
        return 0;
    }

    /** The key stays, because the checkout may be old, and the file is its only copy. */
    private void warnOfRetired(String program, String keysFile) {
        context.terminal()
                .warning(
                        "%1$s has the key of %2$s, but this commit gives it no identity. Running services accept that key until they restart with the new files. If %2$s is retired or no longer admitted, install all files, and delete the line %3$s; otherwise they would cut it off, so use the latest commit"
                                .formatted(keysFile, program, SystemKeys.entryOf(program)));
    }

    /** Nothing that a clone has can tell a first run from one without the file of the keys. */
    private void warnOfNewKeys(Set<String> earlier, Set<String> now, String profile) {
        var created = new TreeSet<>(now);
        created.removeAll(earlier);
        if (!created.isEmpty()) {
            context.terminal()
                    .warning(
                            "%s, so a service that gets its new file alone is cut off from the others. If %s runs with keys from another machine, install nothing: replace %s with that machine's, and run this again"
                                    .formatted(
                                            earlier.isEmpty()
                                                    ? "all keys are new"
                                                    : "these keys are new: "
                                                            + String.join(", ", created),
                                            profile,
                                            MachineSettings.keysFile(profile)));
        }
    }

    /** {@code svc deploy} takes secrets from these variables, so a pipeline may set them. */
    private void warnOfVariables(Map<String, Map<String, String>> files) {
        var ignored = new TreeSet<String>();
        context.environment()
                .forEach((name, value) -> {
                    if (files.values().stream()
                            .anyMatch(it -> !it.getOrDefault(name, value).equals(value))) {
                        ignored.add(name);
                    }
                });
        if (!ignored.isEmpty()) {
            context.terminal()
                    .warning(
                            "the files have the profile's value of %s, and not that of the environment variable"
                                    .formatted(String.join(", ", ignored)));
        }
    }

    private static Map<String, String> read(Path keysFile) {
        var keys = SettingsFiles.variables(keysFile);
        if (keys.isEmpty() && Files.exists(keysFile)) {
            throw new Failure(
                    keysFile
                            + " has no keys that can be read; restore it, or delete it for new"
                            + " keys");
        }
        return keys;
    }

    private Map<String, Map<String, String>> files(
            List<Service> services, SystemBuild build, SystemKeys keys) {
        var name = oneProcess ? OneProcessBuild.of(context, services).name() : "";
        for (var service : services) {
            Environment.of(service.project().home(), context.environment()).requireProfile();
        }
        services.forEach(it -> addSigningKey(it, build));
        var settings = build.machineSettings(services, keys);
        settings.warnings().forEach(context.terminal()::warning);
        warnOfMissingVariables(settings);
        return oneProcess ? Map.of(name, settings.ofOneProcess()) : settings.ofEach();
    }

    private void warnOfMissingVariables(MachineSettings settings) {
        var missing = new TreeSet<>(context.environment().keySet());
        missing.removeIf(it -> !settings.lacksDeclared(it));
        if (!missing.isEmpty()) {
            context.terminal()
                    .warning(
                            "the files lack %s, which only the environment has; put the value into the profile"
                                    .formatted(String.join(", ", missing)));
        }
    }

    /** It goes into the profile, so that tokens stay valid when the system moves to Kubernetes. */
    private void addSigningKey(Service service, SystemBuild build) {
        var home = service.project().home();
        var environment = Environment.of(home, context.environment());
        if (build.place(home).orElseThrow().program().has(Trait.ISSUER)
                && environment.lacksChosen(SigningKey.SETTING)) {
            var file = home.resolve(".env." + environment.profile());
            requireUntracked(file, "name a file with the key in " + SigningKey.SETTING + "_FILE");
            var text = new EnvText(Files.exists(file) ? FileTree.read(file) : new byte[0]);
            var key = new Variable(SigningKey.SETTING, SigningKey.create(), false);
            EnvironmentFile.write(file, text.with(key).bytes());
            show(file, "has a new key that signs tokens");
        }
    }

    /** A profile without secrets may be committed, and so would its new key be. */
    private void requireUntracked(Path file, String remedy) {
        var git =
                Program.in(context.folder(), "git", "ls-files", "--error-unmatch", file.toString());
        try {
            if (context.shell().run(git).succeeded()) {
                throw new Failure(
                        "%s would get a secret key, but git tracks it; %s"
                                .formatted(context.folder().relativize(file), remedy));
            }
        } catch (Shell.MissingProgram noGit) {
            // Then nothing is committed from here.
        }
    }

    private void write(Map<String, Map<String, String>> programs) {
        var texts = new TreeMap<String, String>();
        programs.forEach(
                (name, values) -> texts.put(name, EnvironmentFile.text(comment(name), values)));
        var folder = context.folder().resolve("target/settings");
        PackOptions.remove(folder);
        texts.forEach((name, text) -> {
            EnvironmentFile.write(folder.resolve(name + ".env"), text);
            show(folder.resolve(name + ".env"), "for /etc/" + name + ".env");
        });
    }

    private static String comment(String program) {
        return "Written by doudou svc settings, so edits are lost. Install it as /etc/%s.env."
                .formatted(program);
    }

    private void show(Path file, String remark) {
        var terminal = context.terminal();
        terminal.line("  " + context.folder().relativize(file) + " " + terminal.dim(remark));
    }
}
