package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.codec.binary.AnyType;
import io.doudou.fault.Fault;
import io.doudou.wellknown.Any;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Records go into an {@code Any} and come out of it. */
class PackedTest {

    private static final String DETAILS =
            """
            package shop;
            import io.doudou.service.OnWire; import io.doudou.wellknown.*;
            interface Details {
                record Span(@OnWire(2) int nanos, @OnWire(1) long seconds) {}
                @Packed("google.protobuf.Duration") Span timeSpan();
            }
            """;

    @TempDir private Path output;

    @Test
    @SuppressWarnings("unchecked") // The record is compiled in the test.
    void aRecordIsPackedAsByGooglesLibrary() throws Exception {
        var compiled = Compiled.file(Files.writeString(output.resolve("Details.java"), DETAILS));
        var type =
                (AnyType<Object>)
                        compiled.type("shop.DetailsTypes").getField("TIME_SPAN").get(null);
        var theirs =
                com.google.protobuf.Any.pack(
                        com.google.protobuf.Duration.newBuilder()
                                .setSeconds(3)
                                .setNanos(4)
                                .build());
        var any = new Any(theirs.getTypeUrl(), theirs.getValue().toByteArray());

        var span = type.unpack(any).orElseThrow();

        assertThat(span).hasToString("Span[nanos=4, seconds=3]");
        assertThat(type.pack(span)).isEqualTo(any);
        assertThat(type.unpack(new Any("/other.Duration", any.value()))).isEmpty();
        assertThatThrownBy(() -> type.unpack(new Any(any.typeUrl(), new byte[] {8})))
                .isInstanceOf(Fault.class);
    }

    @Test
    void aRecordWithoutFieldNumbersIsRefused() throws Exception {
        var source =
                Files.writeString(
                        output.resolve("Details.java"), DETAILS.replace("@OnWire(2)", ""));

        assertThat(Compilation.of(Compilation.Compiler.JAVAC, List.of(source), output).problems())
                .singleElement()
                .asString()
                .contains("returns a record from a .proto file");
    }

    @Test
    void anInterfaceOfPlainRecordsCannotHaveWellKnownTypes() throws Exception {
        var shop =
                """
                package shop;
                @io.doudou.service.Service public interface Shop {
                    record Order(long id, io.doudou.wellknown.Struct more) {}
                    void postOrder(Order order);
                }
                """;
        var source = Files.writeString(output.resolve("Shop.java"), shop);

        assertThat(Compilation.of(Compilation.Compiler.JAVAC, List.of(source), output).problems())
                .singleElement()
                .asString()
                .contains("are for interfaces from .proto files");
    }
}
