package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;
import io.doudou.testkit.process.Processes;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;

/**
 * The steps of a team that moves a project from an earlier release to the last commit. They never
 * run {@code mvn clean}, and delete no cache.
 */
final class UpgradeTrial {

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String PROGRAM = "service/target/shop-service.jar";
    private static final String GENERATED = "api/target/classes/shop/ShopRoutes.class";

    private static final Pattern MANUAL_STEPS =
            Pattern.compile("(?s)## The steps\n.*?```sh\n(.*?)```");

    private final ReleaseZip earlier;
    private final ReleaseZip current;
    private final String commit;
    private final Path home;
    private final Path project;
    private final Path oldLibraries;
    private final Path teamRepository;
    private final Path teamProject;
    private final InstalledRelease user;
    private final InstalledRelease teamMachine;

    /** Installs the earlier release. */
    UpgradeTrial(String earlierCommit, Path folder) throws IOException, InterruptedException {
        earlier = ReleaseZip.of(earlierCommit);
        current = ReleaseZip.current();
        commit = ReleaseZip.lastCommit();
        home = Files.createDirectory(folder.resolve("home"));
        project = home.resolve("shop");
        oldLibraries = folder.resolve("old-libraries");
        teamRepository = folder.resolve("team-repository");
        teamProject = folder.resolve("team-machine/shop");
        user = InstalledRelease.in(home, earlier);
        teamMachine = InstalledRelease.none(teamProject.getParent());
    }

    void buildAndRunWithTheEarlierRelease() throws Exception {
        var lib = home.resolve(earlier.folder()).resolve("lib");
        var caches = lib.resolve("caches").resolve(System.getProperty("java.runtime.version"));
        user.run(
                home,
                lib.resolve("make-caches").toString(),
                System.getProperty("java.home"),
                caches.toString());
        assertThat(caches.resolve("service.aot")).exists();

        user.doudou(home, "svc", "init", "shop");
        copy(project, teamProject);
        user.run(project, "mvn", "-q", "package");
        copy(project.resolve("service/target/lib"), oldLibraries);

        assertIsEarlier(serve(project, jar(project)));
        assertIsEarlier(serve(project, user.command("svc", "run")));
    }

    private void assertIsEarlier(String log) {
        if (earlier.version().equals("0.1.0")) {
            assertThat(log).doesNotContain("with Doudou");
        } else {
            assertThat(log).contains("with Doudou " + earlier.version() + " (commit ");
        }
    }

    /** That machine installs nothing. */
    void buildOnAMachineWithTheTeamsRepository() throws Exception {
        var repository = "<id>team</id><url>" + teamRepository.toUri() + "</url>";
        var settings =
                """
                <settings><profiles><profile><id>team</id>
                  <activation><activeByDefault>true</activeByDefault></activation>
                  <repositories><repository>%s</repository></repositories>
                  <pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>
                </profile></profiles></settings>
                """;
        Files.writeString(
                teamProject.resolveSibling("settings.xml"),
                settings.formatted(repository, repository));
        publishAndBuild(earlier);
    }

    void followTheManual() throws Exception {
        var manual = Files.readString(ReleaseZip.SOURCE_TREE.resolve("docs/upgrade/README.md"));
        var steps = MANUAL_STEPS.matcher(manual).results().findFirst().orElseThrow().group(1);
        Files.copy(current.file(), home.resolve(current.file().getFileName()));

        var output =
                user.run(home, "bash", "-ec", steps.replace("doudou-VERSION", current.folder()));

        assertThat(output)
                .contains(
                        "Doudou " + earlier.version() + " to " + current.version(),
                        "Not searched:",
                        "Still to do:",
                        "Tests run: ");
    }

    void checkThatEverythingIsNew() throws Exception {
        assertThat(user.doudou(home, "version"))
                .startsWith("doudou %s (commit %s,".formatted(current.version(), commit));
        assertThat(home.resolve(current.folder()).resolve("CHANGELOG.md"))
                .content()
                .contains(commit);
        assertThat(home.resolve(current.folder()).resolve("docs/upgrade/0.1.0.md"))
                .isNotEmptyFile();
        assertThat(user.doudou(project, "add")).contains("postgresql");
        assertIsNew(project);
        assertThat(serve(project, user.command("svc", "run"))).contains(startLine());
    }

    /** It gets the changed POM as from git, and still has the results of its last build. */
    void checkTheMachineWithTheTeamsRepository() throws Exception {
        var generated = Files.getLastModifiedTime(teamProject.resolve(GENERATED));
        Files.write(teamProject.resolve("pom.xml"), Files.readAllBytes(project.resolve("pom.xml")));

        publishAndBuild(current);

        assertIsNew(teamProject);
        assertThat(Files.getLastModifiedTime(teamProject.resolve(GENERATED)))
                .as("when the generator last ran")
                .isGreaterThan(generated);
    }

    void checkThatRaisedDefaultsReachTheNextBuild() throws Exception {
        var pom = project.resolve("pom.xml");
        Files.writeString(
                pom, Files.readString(pom).replaceFirst("(<doudou.defaults>)[^<]*", "$10.1.0"));
        user.doudou(project, "upgrade");
        var generated = Files.getLastModifiedTime(project.resolve(GENERATED));

        var output = user.run(project, "mvn", "-X", "-pl", "api", "compile");

        assertThat(output).containsPattern("-Adoudou.defaults=(?!0\\.1\\.0)\\d");
        assertThat(Files.getLastModifiedTime(project.resolve(GENERATED))).isGreaterThan(generated);
    }

    void checkThatTheEarlierCommandReplacesNothing() throws Exception {
        var core =
                Path.of(
                        "io/doudou/doudou-core",
                        current.version(),
                        "doudou-core-" + current.version() + ".jar");

        user.run(
                home,
                home.resolve(earlier.folder()).resolve("bin/doudou").toString(),
                "svc",
                "init",
                "other");

        assertThat(user.repository().resolve(core))
                .hasSameBinaryContentAs(
                        home.resolve(current.folder()).resolve("repository").resolve(core));
        assertThat(user.doudou(home.resolve("other"), "add", "mcp"))
                .contains("other uses Doudou " + earlier.version(), "doudou upgrade");
    }

    void checkThatJarsOfBothReleasesDoNotStart() throws Exception {
        var old = oldLibraries + "/*";
        var upgraded = project.resolve("service/target/lib") + "/*";
        var oldCore = oldLibraries.resolve("doudou-core-" + earlier.version() + ".jar").toString();
        var oldGrpc = oldLibraries.resolve("doudou-grpc-" + earlier.version() + ".jar").toString();
        for (var jars :
                List.of(
                        List.of(old, upgraded),
                        List.of(upgraded, old),
                        List.of(oldCore, upgraded),
                        List.of(oldGrpc, upgraded))) {
            var classPath =
                    String.join(File.pathSeparator, jars)
                            + File.pathSeparator
                            + "service/target/classes";
            var start = new ProcessBuilder(JAVA, "-cp", classPath, "shop.service.Main", "--port=0");

            var run = Processes.run(start.directory(project.toFile()));

            assertThat(run.status()).as(run.output()).isOne();
            assertThat(run.output())
                    .contains(
                            "jars of different releases of Doudou",
                            earlier.version(),
                            current.version());
        }
    }

    /** As when a team keeps its release in one folder, whose class caches stay. */
    void checkTheNewReleaseInTheFolderOfTheEarlierOne() throws Exception {
        var folder = home.resolve(earlier.folder());
        copy(home.resolve(current.folder()), folder);
        user.run(home, folder.resolve("install").toString());

        assertThat(user.doudou(project, "upgrade"))
                .contains("has Doudou " + current.version() + " already");
        assertThat(serve(project, user.command("svc", "run"))).contains(startLine());
    }

    private void assertIsNew(Path built) throws Exception {
        try (var files = Files.list(built.resolve("service/target/lib"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .filteredOn(name -> name.startsWith("doudou"))
                    .isNotEmpty()
                    .allMatch(name -> name.endsWith("-" + current.version() + ".jar"));
        }
        var core = built.resolve("service/target/lib/doudou-core-" + current.version() + ".jar");
        assertThat(attribute(core, "Implementation-Version")).isEqualTo(current.version());
        assertThat(attribute(core, "Implementation-Build")).isEqualTo(commit);
        assertThat(attribute(built.resolve(PROGRAM), "Doudou-Version"))
                .isEqualTo(current.version());
        assertThat(serve(built, jar(built))).contains(startLine());
    }

    private static String attribute(Path jar, String name) throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            return file.getManifest().getMainAttributes().getValue(name);
        }
    }

    private String startLine() {
        return "with Doudou %s (commit %s)".formatted(current.version(), commit);
    }

    private void publishAndBuild(ReleaseZip release) throws Exception {
        copy(home.resolve(release.folder()).resolve("repository"), teamRepository);
        teamMachine.run(
                teamProject,
                "mvn",
                "-q",
                "--global-settings",
                "../settings.xml",
                "-Dmaven.test.skip",
                "package");
    }

    private void copy(Path from, Path to) throws Exception {
        Files.createDirectories(to);
        user.run(home, "cp", "-pRf", from + "/.", to.toString());
    }

    private static List<String> jar(Path built) {
        return List.of(JAVA, "-XX:TieredStopAtLevel=1", "-jar", built.resolve(PROGRAM).toString());
    }

    /** Starts the service in a folder, calls it, and returns its log. */
    private static String serve(Path folder, List<String> start) throws Exception {
        int port = FreePort.find();
        var command =
                new ArrayList<>(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", folder.toString()));
        command.addAll(start);
        command.add("--port=" + port);
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/item?id=1"));
        try (var service = new ServerProcess("shop");
                var http = HttpClient.newHttpClient()) {
            service.begin(command);
            try {
                service.await(() -> service.log().contains("listening on"));
                var response =
                        http.send(
                                request.timeout(Duration.ofMinutes(1)).build(),
                                BodyHandlers.ofString());
                assertThat(response.body()).contains("\"id\":1");
                return service.log();
            } finally {
                // Killing the command would leave the service's own process running.
                service.signal("TERM");
                service.awaitEnd();
            }
        }
    }
}
