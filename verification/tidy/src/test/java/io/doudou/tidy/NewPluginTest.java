package io.doudou.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClasspathRoots;

import io.doudou.plugin.Plugin;
import io.doudou.testkit.process.Processes;
import io.doudou.text.SourceTree;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/** Checks that a generated plugin compiles, is discovered, and fails all its contract tests. */
@Tag("thorough")
class NewPluginTest {

    private static final String USAGE = "dev/new-plugin NAME";

    @TempDir private Path tempDir;

    @Test
    void aPluginOutsideCompilesIsFoundAndFailsEveryTestOfItsContracts() throws Exception {
        var folder = tempDir.resolve("our-acme");
        created(
                SourceTree.ROOT,
                "acme",
                "registry",
                "broker",
                "transport",
                "codec",
                "--outside",
                folder.toString());
        var classes = compiled(folder);

        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            assertThat(names(loader)).containsExactly("acme", "acme", "acme", "acme");
            var outcomes = outcomes(classes, loader);
            assertThat(outcomes).hasSizeGreaterThan(75);
            assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).contains(": to write"));
        }
        assertThat(folder.resolve("pom.xml")).content().contains("<groupId>acme</groupId>");
    }

    @Test
    void aModuleIsBuiltWithAllOthers() throws Exception {
        var root = copyOfTheRoot();
        created(root, "acme", "broker");
        var module = root.resolve("plugins/acme");

        compiled(module);
        assertThat(root.resolve("pom.xml"))
                .content()
                .containsPattern(
                        "<module>plugins/\\w+</module>\n +<module>plugins/acme</module>\n");
        assertThat(module.resolve("pom.xml"))
                .content()
                .contains("<relativePath>../../pom.xml</relativePath>");
        assertThat(module.resolve("src/main/java/module-info.java"))
                .content()
                .contains("module io.doudou.acme {", "io.doudou.acme.AcmeBrokerPlugin;");
        assertThat(module.resolve("src/main/java/io/doudou/acme/AcmeRegistry.java")).doesNotExist();
        assertThat(refused(root, "acme")).contains("is there already");
    }

    @Test
    void aCodecIsAProtocolAndHasNoSettings() throws Exception {
        var root = copyOfTheRoot();
        created(root, "cbor", "codec");
        var module = root.resolve("protocols/cbor");

        compiled(module);
        assertThat(root.resolve("pom.xml")).content().contains("<module>protocols/cbor</module>");
        assertThat(module.resolve("README.md")).content().contains("GDD_RPC_CODEC=cbor");
        assertThat(module.resolve("src/main/java/io/doudou/cbor/CborOptions.java")).doesNotExist();
    }

    @Test
    void theNameOfAModuleInAnotherFolderIsRejected() throws Exception {
        var root = copyOfTheRoot();

        assertThat(refused(root, "core")).contains("a module named core is there already");
        assertThat(root.resolve("plugins")).doesNotExist();
    }

    @Test
    void invalidArgumentsAreRejected() throws Exception {
        var root = copyOfTheRoot();

        assertThat(refused(root)).contains(USAGE);
        assertThat(refused(root, "acme", "cache")).contains(USAGE);
        assertThat(refused(root, "--outside", "x")).contains(USAGE);
        assertThat(refused(root, "acme", "--outside")).contains(USAGE);
        assertThat(refused(root, "Acme")).contains("a name is letters and digits");
    }

    private void created(Path root, String... arguments) throws Exception {
        assertThat(script(root, 0, arguments)).contains("docs/guides/plugins.md");
    }

    private String refused(Path root, String... arguments) throws Exception {
        return script(root, 1, arguments);
    }

    /** Runs the command, checks its exit status, and returns its output. */
    private String script(Path root, int status, String... arguments) throws Exception {
        var command = new ArrayList<>(List.of(root + "/dev/new-plugin"));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(tempDir.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var process = Processes.run(builder);
        var output = process.output();
        assertThat(process.status()).as(output).isEqualTo(status);
        return output;
    }

    /** Copies the parts of the project root that a new module needs. */
    private Path copyOfTheRoot() throws IOException {
        for (var part : List.of("pom.xml", "dev/jdk", "dev/new-plugin", "dev/new-plugin.d")) {
            try (var files = Files.walk(SourceTree.ROOT.resolve(part))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    var copy = tempDir.resolve(SourceTree.ROOT.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        return tempDir;
    }

    /** Compiles sources and tests as strictly as a module, next to the service file. */
    private static Path compiled(Path folder) throws IOException {
        var classes = Files.createDirectories(folder.resolve("target/classes"));
        var compiler = ToolProvider.getSystemJavaCompiler();
        var options =
                List.of(
                        "-Xlint:all,-serial,-processing,-path",
                        "-Werror",
                        "-proc:none",
                        "-d",
                        classes.toString(),
                        "-cp",
                        System.getProperty("java.class.path"));
        try (var files = compiler.getStandardFileManager(null, null, null)) {
            var units = files.getJavaFileObjectsFromPaths(sources(folder));
            assertThat(compiler.getTask(null, files, null, options, null, units).call()).isTrue();
        }
        var services = "META-INF/services";
        Files.createDirectories(classes.resolve("META-INF"));
        Files.move(
                folder.resolve("src/main/resources").resolve(services), classes.resolve(services));
        return classes;
    }

    private static List<Path> sources(Path folder) throws IOException {
        try (var files = Files.walk(folder.resolve("src"))) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.endsWith("module-info.java"))
                    .toList();
        }
    }

    private static List<String> names(ClassLoader loader) {
        return ServiceLoader.load(Plugin.class, loader).stream()
                .filter(each -> each.type().getClassLoader() == loader)
                .map(each -> each.get().name())
                .toList();
    }

    /** The outcome of each test: its failure message, or that it passed. */
    private static List<String> outcomes(Path classes, ClassLoader loader) {
        var outcomes = new ArrayList<String>();
        var request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClasspathRoots(Set.of(classes)))
                        .filters(includeClassNamePatterns(".*ContractTest"))
                        .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                        .build();
        var thread = Thread.currentThread();
        var before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            LauncherFactory.create().execute(request, new OutcomeListener(outcomes));
        } finally {
            thread.setContextClassLoader(before);
        }
        return outcomes;
    }

    /** Notes how each test ends. */
    private record OutcomeListener(List<String> outcomes) implements TestExecutionListener {
        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (test.isTest()) {
                outcomes.add(
                        test.getDisplayName()
                                + " "
                                + result.getThrowable()
                                        .map(OutcomeListener::messages)
                                        .orElse("went well"));
            }
        }

        private static String messages(Throwable failure) {
            return Stream.concat(Stream.of(failure), Arrays.stream(failure.getSuppressed()))
                    .map(String::valueOf)
                    .toList()
                    .toString();
        }
    }
}
