package io.doudou.cli;

import io.doudou.cli.feature.Feature;
import io.doudou.cli.feature.Features;
import io.doudou.cli.feature.Library;
import io.doudou.cli.feature.Variable;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.SystemFolder;
import io.doudou.cli.scaffold.LoginMark;
import io.doudou.cli.scaffold.SystemMember;
import io.doudou.cli.shell.Terminal;
import io.doudou.option.SettingsFiles;
import io.doudou.release.ReleaseNumber;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code doudou add} at the root of a system, where it applies to all services. */
final class SystemAddition {

    private static final Library DATA = Library.module("data");
    private static final String ACCOUNTS = "accounts";
    private static final String COOKIE = "GDD_LOGIN_COOKIE";
    private static final ReleaseNumber FIRST_WITH_COOKIE = ReleaseNumber.of("0.5.0").orElseThrow();
    private static final String ISSUER = "GDD_LOGIN_ISSUER";

    private final SystemFolder system;
    private final Terminal terminal;

    SystemAddition(SystemFolder system, Terminal terminal) {
        this.system = system;
        this.terminal = terminal;
    }

    /** Adds a feature, and returns what the user does next. */
    List<String> add(Feature feature) throws IOException {
        if (feature.name().equals("users")) {
            return addUsers();
        }
        if (feature.name().equals("gateway")) {
            throw Failure.usageError(
                    "a gateway is a program of its own; run: doudou svc init gateway --gateway");
        }
        if (feature.libraries().contains(DATA)) {
            addToDatabases(feature);
        } else {
            atRoot().add(List.of(feature));
        }
        if (feature.name().equals("login")) {
            LoginMark.addToAll(system, terminal);
        }
        return feature.steps();
    }

    /** All services get the driver, but only those with tables an address, and each its own. */
    private void addToDatabases(Feature feature) {
        if (feature.variables().isEmpty()
                || Project.containing(system.root()).servicesWithTables().isEmpty()) {
            throw new Failure(
                    "at the root, this changes only services that have tables; run it in the folder"
                            + " of a service");
        }
        atRoot().add(
                        feature.libraries().stream().filter(it -> !it.equals(DATA)).toList(),
                        List.of());
        Project.containing(system.root())
                .servicesWithTables()
                .forEach(service -> new Addition(service, terminal).add(List.of(feature)));
    }

    /**
     * Gives a new service with tables the PostgreSQL and the migrations that its tests get from the
     * root.
     */
    void shareDatabaseWith(Path folder) {
        var whole = Project.containing(system.root());
        var root = whole.moduleIn(system.root()).orElseThrow();
        if (whole.scopeOf(root, "io.doudou", "doudou-postgres").isPresent()) {
            var flyway =
                    Features.named("flyway")
                            .filter(_ ->
                                    whole.scopeOf(root, "org.flywaydb", "flyway-core").isPresent());
            new Addition(whole.service(folder), terminal)
                    .add(
                            Stream.concat(Stream.of(Features.localPostgres()), flyway.stream())
                                    .toList());
        }
    }

    private List<String> addUsers() throws IOException {
        var folder = system.root().resolve(ACCOUNTS);
        var issuer =
                SettingsFiles.variables(system.root().resolve(".env")).getOrDefault(ISSUER, "");
        if (!issuer.isEmpty() && !Files.exists(folder)) {
            throw new Failure(
                    "the system has a login already; to replace it, remove %s from .env and .env.example"
                            .formatted(ISSUER));
        }
        var isNew = !Files.exists(folder);
        var hasCookie = librariesHaveTheCookie();
        new SystemMember(system, folder, Optional.empty(), terminal).addAccounts(hasCookie);
        if (isNew) {
            shareDatabaseWith(folder);
        }
        var settings = folder.resolve(".env");
        SystemSettings.writeWithKey(settings, settings);
        atRoot().add(
                        List.of(),
                        login(SettingsFiles.variables(settings).getOrDefault("GDD_PORT", "6060"))
                                .stream()
                                .filter(it -> hasCookie || !it.name().equals(COOKIE))
                                .toList());
        LoginMark.addToAll(system, terminal);
        return List.of(
                "Every method without @PermitAll now needs a token. Anyone can register.",
                "Start doudou run, and send a name and a password to POST /accounts, then to POST"
                        + " /login.");
    }

    /** The system may still use an earlier release than this command. */
    private boolean librariesHaveTheCookie() {
        return system.pom()
                .parent()
                .filter(it -> it.startsWith("io.doudou:"))
                .flatMap(it -> ReleaseNumber.of(it.substring(it.lastIndexOf(':') + 1)))
                .filter(it -> it.compareTo(FIRST_WITH_COOKIE) < 0)
                .isEmpty();
    }

    /** Pods reach the issuer by its name. The key set's address is local, so it is not shipped. */
    private static List<Variable> login(String port) {
        return List.of(
                new Variable(ISSUER, "http://" + ACCOUNTS + ":" + port, false),
                new Variable("GDD_LOGIN_AUDIENCE", "PROJECT", false),
                new Variable(COOKIE, "true", false),
                new Variable(
                        "GDD_LOGIN_KEY_SET",
                        "http://127.0.0.1:" + port + "/.well-known/jwks.json",
                        false));
    }

    private Addition atRoot() {
        var whole = Project.containing(system.root());
        return new Addition(whole, whole.moduleIn(system.root()).orElseThrow(), terminal);
    }
}
