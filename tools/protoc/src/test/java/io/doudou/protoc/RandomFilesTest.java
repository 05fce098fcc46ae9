package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;

import io.doudou.codec.binary.Encodings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/** Random messages of random files have the bytes and the JSON of Google's library. */
@Tag("system")
class RandomFilesTest {

    private static final int FILES = Integer.getInteger("doudou.fuzz.files", 2);
    private static final int ROUNDS = Integer.getInteger("doudou.fuzz.rounds", 25);
    private static final long SEED = Long.getLong("doudou.fuzz.seed", System.nanoTime());

    @TempDir private Path folder;

    private final Random random = new Random(SEED);

    @Test
    void bytesAndJsonAgreeWithGooglesLibraryAlsoThroughAnOlderFile() {
        assertThatCode(this::compareAll)
                .as("replay with -Ddoudou.fuzz.seed=" + SEED)
                .doesNotThrowAnyException();
    }

    private void compareAll() throws Exception {
        for (int i = 0; i < FILES; i++) {
            var file = new RandomProtoFile(random, i % 2 == 1);
            Files.writeString(folder.resolve("newer" + i + ".proto"), file.text("newer" + i, true));
            Files.writeString(
                    folder.resolve("older" + i + ".proto"), file.text("older" + i, false));
        }
        var names = Protoc.files(folder);
        var classes = Compiled.of(folder, folder, names, "defaults=0.3.0");
        var files = Generation.link(Protoc.descriptors(folder, folder, names).getFileList());
        for (int i = 0; i < FILES; i++) {
            for (var type : files.get("newer" + i + ".proto").getMessageTypes()) {
                var newer = CompiledMessage.of(classes, "newer" + i + ".Echo", type.getName());
                var older = CompiledMessage.of(classes, "older" + i + ".Echo", type.getName());
                for (int round = 0; round < ROUNDS; round++) {
                    var message = RandomMessages.of(type, random);
                    compareBytes(newer, message);
                    compareJson(newer, message);
                    sendOn(older, newer, message);
                }
            }
        }
    }

    private void compareBytes(CompiledMessage ours, DynamicMessage message) throws Exception {
        var bytes = message.toByteArray();
        assertThat(ours.write(ours.read(bytes))).isEqualTo(bytes);
        assertThat(ours.streamed(bytes)).isEqualTo(bytes);
        var second = RandomMessages.of(message.getDescriptorForType(), random);
        var both = message.toByteString().concat(second.toByteString()).toByteArray();
        assertThat(parse(message, ours.write(ours.read(both)))).isEqualTo(parse(message, both));
    }

    private static void compareJson(CompiledMessage ours, DynamicMessage message) throws Exception {
        var bytes = message.toByteArray();
        var printer = JsonFormat.printer();
        for (var mapping : List.of(Encodings.exactProtobufJson(), Encodings.protobufJson())) {
            for (var each :
                    List.of(printer, printer.printingEnumsAsInts().preservingProtoFieldNames())) {
                var record = ours.read(mapping, each.print(message).getBytes(UTF_8));
                assertThat(ours.write(record)).isEqualTo(bytes);
            }
            var json = mapping.write(ours.shape(), ours.codec(), ours.read(bytes));
            var parsed = message.newBuilderForType();
            JsonFormat.parser().merge(new String(json, UTF_8), parsed);
            assertThat(parse(message, parsed.build().toByteArray()))
                    .isEqualTo(parse(message, bytes));
        }
    }

    private static void sendOn(CompiledMessage older, CompiledMessage newer, DynamicMessage message)
            throws Exception {
        var bytes = message.toByteArray();
        var sent = older.write(older.read(bytes));
        assertThat(parse(message, sent).toByteArray()).isEqualTo(bytes);
        assertThat(older.streamed(bytes)).isEqualTo(sent);
        var afterJsonHop = newer.readJson(older.json(older.read(bytes)));
        assertThat(new String(newer.json(afterJsonHop), UTF_8))
                .isEqualTo(new String(newer.json(newer.read(bytes)), UTF_8));
    }

    private static DynamicMessage parse(DynamicMessage like, byte[] bytes) throws Exception {
        return DynamicMessage.parseFrom(like.getDescriptorForType(), bytes);
    }
}
