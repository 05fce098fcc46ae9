package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;

import io.doudou.codec.Codec;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.binary.Encodings;
import io.doudou.fault.Problems;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Map keys and well-known types have the bytes and the JSON of Google's library. */
@Tag("system")
class WellKnownTypesTest {

    private static final Path KNOWN = Path.of("src/test/resources/known");
    private static final List<String> FILES = List.of("known.proto");
    private static final int ROUNDS = Integer.getInteger("doudou.fuzz.rounds", 30);
    private static final long SEED = Long.getLong("doudou.fuzz.seed", System.nanoTime());
    private static final String REPLAY = "replay with -Ddoudou.fuzz.seed=" + SEED;
    private static final Codec BINARY = Encodings.protobuf();
    private static final Codec JSON = Encodings.exactProtobufJson();

    @TempDir private static Path output;
    private static ClassLoader classes;
    private static FileDescriptor file;
    private static JsonFormat.TypeRegistry types;

    @BeforeAll
    static void compile() throws Exception {
        classes = Compiled.of(KNOWN, output, FILES);
        file =
                Generation.link(Protoc.descriptors(KNOWN, output, FILES).getFileList())
                        .get("known.proto");
        types = JsonFormat.TypeRegistry.newBuilder().add(file.getMessageTypes()).build();
    }

    @ParameterizedTest
    @CsvSource({"OfKeys, KEYS"})
    void bytesAndJsonAreThoseOfGooglesLibrary(String method, String constant) throws Exception {
        var random = new Random(SEED);
        for (int i = 0; i < ROUNDS; i++) {
            compare(
                    RandomMessages.of(method(method).getInputType(), random),
                    shape(method),
                    codec(constant));
        }
    }

    private static void compare(DynamicMessage theirs, MessageShape shape, JsonCodec<Object> codec)
            throws Exception {
        var bytes = theirs.toByteArray();
        var json = JsonFormat.printer().usingTypeRegistry(types).print(theirs);
        var value = read(BINARY, shape, codec, bytes);
        var parsed = theirs.newBuilderForType();
        JsonFormat.parser()
                .usingTypeRegistry(types)
                .merge(new String(JSON.write(shape, codec, value), UTF_8), parsed);

        assertThat(parsed.build()).as(REPLAY).isEqualTo(theirs);
        assertThat(BINARY.write(shape, codec, value)).as(REPLAY).isEqualTo(bytes);
        assertThat(BINARY.fromJson(shape, JsonWriter.write(codec, value)))
                .as(REPLAY)
                .isEqualTo(bytes);
        assertThat(BINARY.fromJson(shape, BINARY.toJson(shape, bytes))).as(REPLAY).isEqualTo(bytes);
        assertThat(BINARY.write(shape, codec, read(JSON, shape, codec, json.getBytes(UTF_8))))
                .as(REPLAY)
                .isEqualTo(bytes);
        for (var other : List.of(Encodings.messagePack(), Encodings.protobufJson())) {
            var copy = read(other, shape, codec, other.write(shape, codec, value));
            assertThat(BINARY.write(shape, codec, copy)).as(other + ", " + REPLAY).isEqualTo(bytes);
        }
    }

    @Test
    void reflectionDescribesTheFile() throws Exception {
        var reflected = Reflected.files(classes, List.of("known.Echo"), "known.proto");

        assertThat(Reflected.lines(reflected))
                .containsExactlyInAnyOrderElementsOf(Reflected.lines(List.of(file.toProto())));
    }

    private static Object read(
            Codec encoding, MessageShape shape, JsonCodec<Object> codec, byte[] message) {
        var problems = new Problems();
        var value = encoding.read(shape, message, "message", codec, problems);
        assertThat(problems.list()).as(encoding + ", " + REPLAY).isEmpty();
        return value;
    }

    private static MethodDescriptor method(String name) {
        return file.findServiceByName("Echo").findMethodByName(name);
    }

    private static MessageShape shape(String method) throws Exception {
        var shapes = classes.loadClass("known.EchoShapes").getDeclaredMethod("shapes");
        shapes.setAccessible(true);
        return ((ServiceShapes) shapes.invoke(null))
                .procedure("Echo." + method)
                .orElseThrow()
                .request();
    }

    @SuppressWarnings("unchecked") // The generated codecs are package-private.
    private static JsonCodec<Object> codec(String constant) throws Exception {
        var field = classes.loadClass("known.EchoJson").getDeclaredField(constant);
        field.setAccessible(true);
        return (JsonCodec<Object>) field.get(null);
    }
}
