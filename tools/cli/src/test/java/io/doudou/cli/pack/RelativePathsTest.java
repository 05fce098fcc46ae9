package io.doudou.cli.pack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import javax.tools.ToolProvider;

class RelativePathsTest {

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Path.of("state.txt")              | new File("./state.txt")          | state.txt
                    Path.of("uploads", id.trim())     | Paths.get("uploads/" + id)       | uploads
                    new FileWriter("out/a.csv", true) | new File("out/" + id + ".csv")   | out
                    Path.of("log-" + id)              | new File("log-" + id)            | log-
                    Path.of("desk/uploads")           | Path.of("stock/uploads")         |
                    Path.of("upload")                 | Path.of("uploads")               |
                    Path.of("/etc/hosts")             | Path.of("/etc/hosts")            |
                    Path.of("")                       | new File(".")                    |
                    Path.of(id, "a.txt")              | new File(new File(id), "a.txt")  |
                    List.of("a", Path.of(id))         | List.of("a", Path.of(id + "/a")) |
                    """)
    void onlyAPathThatBothServicesHaveIsNamed(String ofDesk, String ofStock, String shared)
            throws IOException {
        var programs = Map.of("desk", compile("Desk", ofDesk), "stock", compile("Stock", ofStock));

        var sentences = RelativePaths.shared(new TreeMap<>(programs));

        assertThat(sentences)
                .hasSize(shared == null ? 0 : 1)
                .allMatch(it -> it.startsWith("desk and stock both have the path " + shared + " "));
    }

    private List<ClassModel> compile(String name, String expression) throws IOException {
        var source =
                """
                import java.io.*; import java.nio.file.*; import java.util.*;
                class %s { Object open(String id) throws Exception { return %s; } }
                """
                        .formatted(name, expression);
        var file = Files.writeString(folder.resolve(name + ".java"), source);
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(null, null, null, "-proc:none", "" + file))
                .isZero();
        return List.of(ClassFile.of().parse(folder.resolve(name + ".class")));
    }
}
