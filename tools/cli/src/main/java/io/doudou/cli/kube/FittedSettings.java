package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Service;
import io.doudou.hosted.ProgramVariables;
import io.doudou.option.MisspeltSettings;
import io.doudou.option.Settings;
import io.doudou.wiring.SystemProgram;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of a program in one environment, checked against the options that it declares. */
final class FittedSettings {

    private static final String SIGNING_KEYS = "GDD_LOGIN_SIGNING_KEYS";

    /** Addresses of this machine in the example of a new project, which pods do without. */
    private static final Set<String> DISPENSABLE =
            Set.of(PodSettings.DATABASE, "GDD_LOGIN_KEY_SET", "GDD_HTTP_TRUSTED_PROXIES");

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[A-Z_][A-Z0-9_]*(:?-[^}]*)?}");

    private final Environment environment;
    private final Service program;
    private final Optional<DeployedSystem> system;
    private final PodSettings settings;
    private final PodSettings fitted;
    private final Set<String> declared;
    private final Set<String> nonSecret;
    private final Set<String> live;
    private final Set<String> unused;
    private final List<String> misspelt;

    /**
     * @param isOfAnother whether another program of the system declares a setting
     * @throws Failure if a setting is missing or wrong
     */
    FittedSettings(
            Environment environment,
            Service program,
            Optional<DeployedSystem> system,
            Predicate<String> isOfAnother) {
        this.environment = environment;
        this.program = program;
        this.system = system;
        this.settings = environment.settings();
        try (var options = DeclaredOptions.of(program)) {
            this.declared = Set.copyOf(options.names());
            this.nonSecret = options.nonSecret();
            this.live = options.live();
            var unknown =
                    settings.shipped().keySet().stream()
                            .filter(it -> !options.names().contains(it))
                            .filter(isOfAnother.negate());
            this.misspelt =
                    Stream.concat(
                                    MisspeltSettings.among(
                                            unknown.toList(), List.copyOf(options.names()))
                                            .stream(),
                                    Stream.concat(misplaced(options, isOfAnother), unexpanded()))
                            .toList();
            var missing = missing(options);
            var secrets = missing.stream().filter(Predicate.not(this::isPlain)).toList();
            this.unused = unused(options, isOfAnother);
            this.fitted = settings.fitted(unused, Set.copyOf(secrets));
            requireValues(options, missing.stream().filter(this::isPlain).toList());
        }
    }

    /** The settings without the {@link #unused} ones, and with the secrets that the code needs. */
    PodSettings fitted() {
        return fitted;
    }

    Set<String> declared() {
        return declared;
    }

    Set<String> unused() {
        return unused;
    }

    Set<String> nonSecret() {
        return nonSecret;
    }

    Set<String> live() {
        return live;
    }

    /**
     * One sentence for each name that is nearly that of an option, or is that of another program,
     * and for each value with a variable.
     */
    List<String> misspelt() {
        return misspelt;
    }

    /** Stops for a name such as {@code ORDERS__NAME}, which only one process reads. */
    void requireNoPrefix() {
        var prefixes =
                system.stream()
                        .flatMap(it -> it.model().programs().stream())
                        .map(it -> ProgramVariables.prefix(it.name()))
                        .toList();
        for (var name : settings.names()) {
            if (prefixes.stream().anyMatch(name::startsWith)) {
                throw new Failure(
                        "%s (from %s) works only in one process; write it without the prefix, in the %s of its service"
                                .formatted(name, settings.origin(name), profileFile()));
            }
        }
    }

    /** The settings that only {@code .env} has. */
    List<String> leftAtHome() {
        var names = settings.names();
        return ofThisMachine().shipped().keySet().stream()
                .filter(name -> !names.contains(name) || settings.value(name).isEmpty())
                .filter(name -> !settings.isChosen(name))
                .toList();
    }

    PodSettings ofThisMachine() {
        return new PodSettings(
                environment.home(), Map.of(Settings.ENVIRONMENT.key(), environment.profile()));
    }

    private Stream<String> misplaced(DeclaredOptions options, Predicate<String> isOfAnother) {
        var names = options.names();
        return settings.shipped().keySet().stream()
                .filter(it -> settings.isChosen(it) && !settings.origin(it).startsWith("../"))
                .filter(it -> !it.startsWith("GDD_") && !names.contains(it) && isOfAnother.test(it))
                .map(it ->
                        "%s is in the profile of %s, but only another service declares it"
                                .formatted(it, Manifests.serviceName(environment.home())));
    }

    private Stream<String> unexpanded() {
        return settings.shipped().keySet().stream()
                .filter(it -> VARIABLE.matcher(settings.value(it)).find())
                .map(it ->
                        "%s (from %s) ships with the text ${...}, because settings expand no variables"
                                .formatted(it, settings.origin(it)));
    }

    private List<String> missing(DeclaredOptions options) {
        var signing =
                system.filter(it -> it.program().has(SystemProgram.Trait.ISSUER))
                        .map(_ -> SIGNING_KEYS);
        return Stream.concat(options.required().stream(), signing.stream())
                .filter(key -> options.spellings(key).stream().allMatch(settings::isUnusable))
                .toList();
    }

    private boolean isPlain(String name) {
        return nonSecret.contains(name) && !settings.looksSecret(name);
    }

    /** The secrets at the root of a system that are meant for other programs. */
    private Set<String> unused(DeclaredOptions options, Predicate<String> isOfAnother) {
        var names = options.names();
        return settings.names().stream()
                .filter(name -> !isPlain(name) && settings.origin(name).startsWith("../"))
                .filter(name ->
                        switch (name) {
                            case SIGNING_KEYS ->
                                    system.filter(DeployedSystem::hasOtherIssuer).isPresent();
                            case PodSettings.DATABASE -> !program.project().usesDatabase();
                            default -> !names.contains(name) && isOfAnother.test(name);
                        })
                .collect(Collectors.toSet());
    }

    private void requireValues(DeclaredOptions options, List<String> missing) {
        var values = new TreeMap<>(fitted.shipped());
        settings.names().stream()
                .filter(PodSettings::isAdopted)
                .forEach(name -> values.put(name, settings.value(name)));
        var mistakes = new ArrayList<>(options.mistakes(values, settings::origin));
        missing.stream()
                .filter(name -> !settings.local().contains(name))
                .forEach(name -> mistakes.add(name + " is required; set it in " + profileFile()));
        for (var name : settings.local()) {
            if (!DISPENSABLE.contains(name)) {
                mistakes.add(
                        "%s is an address of this machine (from %s); set it in %s, even if to nothing"
                                .formatted(name, settings.origin(name), profileFile()));
            }
        }
        if (!mistakes.isEmpty()) {
            throw new Failure(
                    "%s cannot run with the settings for %s"
                            .formatted(
                                    Manifests.serviceName(environment.home()), environment.name()),
                    mistakes.stream().map(it -> "  " + it).toList());
        }
    }

    String profileFile() {
        return environment.profile().isEmpty()
                ? ".env.prod, with GDD_ENV=prod"
                : ".env." + environment.profile();
    }
}
