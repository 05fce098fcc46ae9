package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Remainder;
import io.doudou.fault.Problems;
import io.doudou.generator.Compilation.Compiler;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The records of generated clients in a service of one's own, and their misuse. */
class ForeignRecordsTest {

    @TempDir private Path output;

    @ParameterizedTest
    @EnumSource
    void nothingUnknownPassesThroughAService(Compiler compiler) throws Exception {
        var compilation = Compilation.of(compiler, Path.of("src/test/resources/relayed"), output);
        assertThat(compilation.problems()).isEmpty();
        var service = compilation.load().loadClass("relayed.RelayService");
        var codec = (JsonCodec<?>) service.getMethod("codec").invoke(null);

        try (var log = new LogLines(Remainder.class)) {
            assertThat(relayed(codec, "{'type':'closed','id':1,'note':null,'size':7,'admin':true}"))
                    .isEqualTo("{'type':'closed','version':2,'id':1,'note':null,'size':7.0}");
            relayed(codec, "{'type':'closed','size':7,'admin':true}");
            assertThat(log.with("Closed is written without the values in its remainder"))
                    .hasSize(1);
        }
        assertThat(problems(codec, "{'type':'merged'}")).contains("as its type one of closed");
        assertThat(problems(codec, "{'type':'closed','version':3,'size':7}"))
                .contains("event.version", "must be 2");
    }

    @Test
    void aServiceRejectsANewConstantThatAClientWouldRead() throws Exception {
        var sources = Path.of("src/test/resources/relayed");
        var service =
                Compilation.of(Compiler.JAVAC, sources, output)
                        .load()
                        .loadClass("relayed.RelayService");
        var codec = (JsonCodec<?>) service.getMethod("codec").invoke(null);
        var event = "{'type':'closed','version':2,'size':7,'reason':'SPAM'}";

        assertThat(problems(codec, event)).contains("event.reason", "must be one of DONE");
        assertThat(relayed(codec, event)).contains("'reason':'UNRECOGNIZED'");
    }

    @Test
    void aMisusedAnnotationIsAnError() throws IOException {
        assertThat(
                        errors(
                                """
                                @Post("/") void add(All all);
                                record All(A a, B b, C c, D d, E e, F f, G g) {}
                                record A(Remainder remainder, int id) {}
                                record B(@io.doudou.service.NullIfSet @Nullable String note) {}
                                record C(@NotSent long id, @ReadOnly int age, @WriteOnly int pin) {}
                                @Discriminator(member = "d", literal = "two") record D() {}
                                @Discriminator(member = "e", value = {"a", "b"}) record E() {}
                                @Discriminator(member = "f", value = "F", assumed = true)
                                record F() {}
                                enum G { @NotSent ONE }
                                """))
                .contains(
                        "a Remainder must be the last component of A",
                        "needs a Remainder as the last component of B",
                        "id has @NotSent: make it @Nullable",
                        "age has @ReadOnly: make it @Nullable",
                        "pin has @WriteOnly: make it @Nullable",
                        "\"d\" has a literal that is not a number or boolean",
                        "\"e\" needs exactly one value",
                        "\"f\" is assumed: give it a string value and a component",
                        "G may have @NotSent only on its @IfUnknown constant");
    }

    @Test
    void aSealedInterfaceThatCannotBeReadIsAnError() throws IOException {
        assertThat(
                        errors(
                                """
                                @Post("/") void add(Pet pet);
                                sealed interface Pet {}
                                record A(Remainder remainder) implements Pet {}
                                @Discriminator(member = "type", literal = "2")
                                record B() implements Pet {}
                                @IfUnknown record C(String name) implements Pet {}
                                """))
                .contains(
                        "A has a Remainder: give it a @Discriminator for type",
                        "Pet has a discriminator that is not a string",
                        "C has @IfUnknown: give it only a map with @OtherMembers");
    }

    private String errors(String members) throws IOException {
        var source =
                """
                package shop;
                import io.doudou.codec.Remainder;
                import io.doudou.service.*;
                import org.jspecify.annotations.Nullable;
                @Service public interface ShopService {
                """;
        var file = Files.writeString(output.resolve("ShopService.java"), source + members + "}");
        return Compilation.of(Compiler.JAVAC, List.of(file), output).errors().toString();
    }

    private static <T> String relayed(JsonCodec<T> codec, String response) {
        var value = JsonReader.readAnswer(json(response), codec, new Problems());
        return new String(JsonWriter.write(codec, value), UTF_8).replace('"', '\'');
    }

    private static String problems(JsonCodec<?> codec, String request) {
        var problems = new Problems();
        JsonReader.read(json(request), "event", codec, problems);
        return problems.list().toString();
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }
}
