package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.tree.TreeParser;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A method that cannot be a tool is a compile error, and a mark changes no generated code. */
class ToolsTest {

    @TempDir private Path folder;

    @Test
    void eachMethodThatCannotBeAToolIsReported() throws IOException {
        var errors =
                compile(
                                "refused",
                                """
                                @Tool void postSilent();
                                /** Doc. */ @Tool("two words") void postName();
                                /** Doc. */ @Tool("postSilent") void postTwin();
                                /** Doc. */ @Tool void postFile(Upload file);
                                /** Doc. */ @Tool void postRaw(@Content("image/png") byte[] image);
                                /** Doc. */ @Tool void postAll(io.doudou.stream.Source<String> lines);
                                /** Doc. */ @Tool void getSome(@Separator(",") java.util.List<String> tags);
                                record Page(@Default("20") int size, java.util.Optional<String> sort) {}
                                /** Doc. */ @Tool void getPage(java.util.Optional<Page> page);
                                /** Doc. */ @Tool void getFirst(Page page);
                                """)
                        .errors();

        assertThat(errors).hasSize(7);
        assertThat(String.join("\n", errors))
                .contains(
                        "needs a doc comment",
                        "up to 64 ASCII letters",
                        "two tools are named postSilent",
                        "cannot take files",
                        "cannot take a raw body",
                        "cannot take a Source",
                        "cannot have @DeepObject or @Separator");
    }

    @Test
    void aMarkOnAMethodWithoutARouteIsReported() throws IOException {
        var members =
                "String getName(); @Tool default void help() {} class Own { @Tool void run() {} }";

        assertThat(compile("misplaced", members).errors())
                .hasSize(2)
                .allMatch(error -> error.contains("this method has no route"));
    }

    @Test
    void aMarkAddsOneDocumentAndChangesNoCode() throws IOException {
        var plain = compile("plain", "/** Doc. */ String getName(long id);");
        var marked = compile("marked", "/** Doc. */ @Tool String getName(long id);");

        assertThat(Compilation.files(folder.resolve("plain"), ".tools.json")).isEmpty();
        assertThat(Compilation.files(folder.resolve("marked"), ".tools.json")).hasSize(1);
        assertThat(plain.generated()).isNotEmpty().hasSameSizeAs(marked.generated());
        for (int i = 0; i < plain.generated().size(); i++) {
            assertThat(marked.generated().get(i)).hasSameBinaryContentAs(plain.generated().get(i));
        }
    }

    @Test
    void readOnlyMembersAreNoArgumentsAndWriteOnlyMembersNoResults() throws IOException {
        compile(
                "directions",
                """
                record User(@ReadOnly @org.jspecify.annotations.Nullable Integer id,
                        @WriteOnly @org.jspecify.annotations.Nullable String password, String title) {}
                /** Doc. */ @Tool User postUser(User user);
                """);

        var document = Files.readString(Compilation.files(folder, ".tools.json").getFirst());
        var tool = TreeParser.lenient().parse(document).elements().getFirst().at("definition");

        assertThat(tool.at("inputSchema", "properties", "user", "properties").members())
                .containsOnlyKeys("password", "title");
        assertThat(tool.at("outputSchema", "properties").members()).containsOnlyKeys("id", "title");
    }

    private Compilation compile(String name, String members) throws IOException {
        var output = Files.createDirectory(folder.resolve(name));
        var source =
                "package shop; import io.doudou.service.*; @Service public interface Shop {\n"
                        + members
                        + "}";
        return Compilation.of(
                Compilation.Compiler.JAVAC,
                List.of(Files.writeString(folder.resolve("Shop.java"), source)),
                output);
    }
}
