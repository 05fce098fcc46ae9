package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.comparison.Location;
import io.doudou.contract.Contract;
import io.doudou.release.CompiledDefaults;
import io.doudou.release.GeneratedFrom;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A build tool may process only the changed interfaces: each generated file names its originating
 * interface and depends on no other.
 */
class IncrementalTest {

    private static final String USER =
            """
            package shop;
            /** Users. */
            @io.doudou.service.Service
            public interface UserService { Person getUser(long id); }
            """;

    private static final String ORDER =
            """
            package shop;
            /** Orders. */
            @io.doudou.service.Service
            public interface OrderService { Person getBuyer(long order); }
            """;

    private static final String PERSON =
            """
            package shop;
            public record Person(String name) {}
            """;

    private static final Set<String> USER_FILES =
            Set.of(
                    "UserServiceRoutes.java",
                    "UserServiceClient.java",
                    "UserServiceJson.java",
                    "UserServiceShapes.java",
                    "shop/UserService.openapi.json",
                    "shop/UserService.openapi31.json",
                    "shop/UserService.endpoints.json",
                    CompiledDefaults.TYPES + "shop.UserService",
                    GeneratedFrom.INPUTS + "shop.UserService",
                    GeneratedFrom.VERSIONS + "shop.UserService",
                    "META-INF/doudou/comments/shop.UserService",
                    Contract.FOLDER + "shop.UserService");

    @TempDir private Path sources;
    @TempDir private Path output;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(sources.resolve("UserService.java"), USER);
        Files.writeString(sources.resolve("OrderService.java"), ORDER);
        Files.writeString(sources.resolve("Person.java"), PERSON);
    }

    @Test
    void theProcessorIsDeclaredAsIsolating() throws IOException {
        var name = "/META-INF/gradle/incremental.annotation.processors";
        try (var in = DoudouProcessor.class.getResourceAsStream(name)) {
            assertThat(new String(in.readAllBytes(), UTF_8).strip())
                    .isEqualTo(DoudouProcessor.class.getName() + ",isolating");
        }
    }

    @Test
    void everyFileNamesTheOneTypeThatItCameFrom() throws IOException {
        var written = compile("UserService.java", "OrderService.java", "Person.java");

        assertThat(written).hasSize(26);
        written.forEach((file, origins) -> {
            var owner = USER_FILES.contains(file) ? "UserService.java" : "OrderService.java";
            assertThat(origins)
                    .as(file)
                    .containsExactly(file.endsWith("shop.Person") ? "Person.java" : owner);
        });
    }

    @Test
    void onlyTheFilesOfAChangedInterfaceAreWrittenAgain() throws IOException {
        compile("UserService.java", "OrderService.java", "Person.java");
        var before = contents();
        var changed = USER.replace("getUser(long id);", "getUser(long id); void deleteUser();");
        Files.writeString(sources.resolve("UserService.java"), changed);

        var written = compile("UserService.java");
        var after = contents();

        assertThat(written.keySet()).isEqualTo(USER_FILES);
        assertThat(after.keySet()).isEqualTo(before.keySet());
        assertThat(after.get("UserServiceRoutes.java")).contains("deleteUser");
        assertThat(after.get("UserService.openapi.json")).contains("deleteUser");
        after.keySet().stream()
                .filter(file -> file.startsWith("Order"))
                .forEach(file -> assertThat(after.get(file)).isEqualTo(before.get(file)));
    }

    @Test
    void theOrderOfTheInterfacesDoesNotMatter() throws IOException {
        compile("UserService.java", "OrderService.java", "Person.java");
        var before = contents();

        compile("Person.java", "OrderService.java", "UserService.java");

        assertThat(contents()).isEqualTo(before);
    }

    /** Compiles some of the sources, and returns the origins of each generated file. */
    private Map<String, List<String>> compile(String... names) throws IOException {
        var javac = ToolProvider.getSystemJavaCompiler();
        var arguments =
                List.of("-d", output.toString(), "-classpath", Compilation.classPath(output));
        var standard = javac.getStandardFileManager(null, Locale.ENGLISH, UTF_8);
        try (var files = new Origins(standard)) {
            var paths = Arrays.stream(names).map(sources::resolve).toList();
            var units = standard.getJavaFileObjectsFromPaths(paths);
            var task = javac.getTask(Writer.nullWriter(), files, null, arguments, null, units);
            task.setProcessors(List.of(new DoudouProcessor()));
            assertThat(task.call()).isTrue();
            return files.written;
        }
    }

    /** The texts of all generated files. */
    private Map<String, String> contents() throws IOException {
        var contents = new TreeMap<String, String>();
        for (var ending : List.of(".java", ".json")) {
            for (var file : Compilation.files(output, ending)) {
                contents.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return contents;
    }

    /** Records the originating sources of each generated file, as a build tool does. */
    private static final class Origins extends ForwardingJavaFileManager<StandardJavaFileManager> {

        private final Map<String, List<String>> written = new HashMap<>();

        Origins(StandardJavaFileManager standard) {
            super(standard);
        }

        @Override
        public JavaFileObject getJavaFileForOutputForOriginatingFiles(
                Location location, String className, Kind kind, FileObject... origins)
                throws IOException {
            if (kind == Kind.SOURCE) {
                recordOrigins(
                        className.substring(className.lastIndexOf('.') + 1) + ".java", origins);
            }
            return fileManager.getJavaFileForOutputForOriginatingFiles(
                    location, className, kind, origins);
        }

        @Override
        public FileObject getFileForOutputForOriginatingFiles(
                Location location, String packageName, String name, FileObject... origins)
                throws IOException {
            recordOrigins(name, origins);
            return fileManager.getFileForOutputForOriginatingFiles(
                    location, packageName, name, origins);
        }

        private void recordOrigins(String file, FileObject... origins) {
            if (file.endsWith(ProtoFiles.LOCK_SUFFIX)
                    || file.endsWith(".examples.json")
                    || file.equals("doudou.probe")
                    || (file.startsWith("META-INF/doudou/comments/") && origins.length == 0)
                    || file.equals(Contract.FILE)) {
                return; // only read, never written
            }
            written.put(
                    file,
                    Arrays.stream(origins)
                            .map(origin -> Path.of(origin.toUri()).getFileName().toString())
                            .toList());
        }
    }
}
