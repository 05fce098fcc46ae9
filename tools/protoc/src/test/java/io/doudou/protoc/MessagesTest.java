package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;

import io.doudou.codec.binary.Encodings;
import io.doudou.codec.binary.LostFields;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.http.Routes;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generated messages keep what their file does not have, and follow the rules of proto2. */
@Tag("system")
class MessagesTest {

    private static final Path FOLDER = Path.of("src/test/resources/messages");
    private static final String OPTIONS = "defaults=0.3.0";
    private static final HexFormat HEX = HexFormat.of();

    /** The text "a", the unknown level 7, and the unknown field 15. */
    private static final String NEWER = "0a0161" + "1007" + "782a";

    private static ClassLoader classes;
    private static CompiledMessage note;
    private static CompiledMessage old;

    @BeforeAll
    static void compile(@TempDir Path output) throws Exception {
        var sources = Files.createDirectories(output.resolve("sources/relay"));
        Files.copy(FOLDER.resolve("Caller.java"), sources.resolve("Caller.java"));
        classes = Compiled.of(FOLDER, output, Protoc.files(FOLDER), OPTIONS);
        note = CompiledMessage.of(classes, "relay.Relay", "Note");
        old = CompiledMessage.of(classes, "relay.Relay", "Old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc"})
    void unknownFieldsAndConstantsSurviveCallsStreamsAndQueries(String scheme) throws Exception {
        var echo =
                Proxy.newProxyInstance(
                        classes,
                        new Class<?>[] {classes.loadClass("relay.Relay")},
                        (_, _, arguments) -> arguments[0]);
        try (var server = Reflected.application(Map.of())) {
            server.serve((Routes) call("RelayRoutes", null, "of", echo)).start();
            try (var caller =
                    Reflected.application(
                            Map.of("RELAY", server.address().replaceFirst("http", scheme)))) {
                var client = call("RelayClient", null, "of", caller.client("relay"));
                var sent = note.read(HEX.parseHex(NEWER));
                assertThat(HEX.formatHex(note.write(call("Relay", client, "send", sent))))
                        .isEqualTo(NEWER);
                var key = CompiledMessage.of(classes, "relay.Relay", "Key");
                var found = call("Relay", client, "getKey", key.read(HEX.parseHex(NEWER)));
                assertThat(HEX.formatHex(key.write(found))).isEqualTo(NEWER);
                try (var all =
                        (Source<?>) call("Relay", client, "sendAll", Source.of(List.of(sent)))) {
                    assertThat((Object) all.iterator().next()).isEqualTo(sent);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0a01", "0a001201", "0a001a01", "0a0022031201", "0a002a01", "0a007a01"})
    void bytesAreComparedByContent(String beforeLastByte) throws Exception {
        var blobs = CompiledMessage.of(classes, "relay.Relay", "Blobs");
        var bytes = HEX.parseHex(beforeLastByte + "01");
        assertThat(blobs.read(bytes))
                .isEqualTo(blobs.read(bytes))
                .hasSameHashCodeAs(blobs.read(bytes))
                .isNotEqualTo(blobs.read(HEX.parseHex(beforeLastByte + "02")));
    }

    @Test
    void aBuilderKeepsWhatItDoesNotSet() throws Exception {
        var edited = call("Caller", null, "edited", note.read(HEX.parseHex(NEWER)));
        assertThat(HEX.formatHex(note.write(edited))).isEqualTo(NEWER.replace("61", "62"));
    }

    @ParameterizedTest
    @CsvSource({
        "'\"LEAST\"',low",
        "-1,extreme",
        "2147483647,extreme",
        "7,number 7",
        "'\"-7\"',number -7"
    })
    void aSwitchCoversAliasesAndAllNumbers(String level, String expected) throws Exception {
        var read = note.readJson(("{\"level\":" + level + "}").getBytes(UTF_8));
        assertThat(call("Caller", null, "level", read)).isEqualTo(expected);
    }

    @Test
    void aRequiredZeroAndUnpackedNumbersAreWrittenButNoDefault() throws Exception {
        var built = call("Caller", null, "complete");
        assertThat(HEX.formatHex(old.write(built))).isEqualTo("0800" + "1801" + "1802");
        assertThat(call("Caller", null, "defaults", built))
                .isEqualTo(
                        List.of(
                                4294967295L,
                                "a\"\\u\nü",
                                Double.NEGATIVE_INFINITY,
                                (byte) -1,
                                true));
    }

    @Test
    void aMissingRequiredFieldIsNamed() {
        assertThatThrownBy(() -> call("Caller", null, "incomplete"))
                .hasRootCauseMessage("Old.must is required: set it");
        assertProblem(() -> old.read(HEX.parseHex("1801")), "message.must", "is required");
    }

    @Test
    void groupsExtensionsAndOtherWireTypesAreCarried() {
        var groupAndExtension = HEX.parseHex("0801" + "2b0a01612c" + "a00605");
        assertThat(old.write(old.read(groupAndExtension))).isEqualTo(groupAndExtension);
        var otherTypes = HEX.parseHex("0801" + "220161");
        assertThat(note.write(note.read(otherTypes))).isEqualTo(otherTypes);
    }

    @Test
    void aKnownFieldCannotHideAmongTheUnknownOnes() {
        assertThat(note.readJson(replyWithUnknown(NEWER)))
                .isEqualTo(note.read(HEX.parseHex("1a07" + NEWER)));
        assertProblem(
                () -> note.readJson(replyWithUnknown("7a05")), "$unknownFields", "is cut off");
        assertProblem(() -> note.readJson(replyWithUnknown("0a01ff")), "$unknownFields", "UTF-8");
    }

    @Test
    void encodingsThatLoseFieldsWarnOnce() {
        var warnings = new ArrayList<String>();
        var logger = Logger.getLogger(LostFields.class.getName());
        logger.setFilter(each -> !warnings.add(new SimpleFormatter().formatMessage(each)));
        try {
            var record = note.read(HEX.parseHex(NEWER));
            for (int i = 0; i < 2; i++) {
                assertThat(Encodings.protobufJson().write(note.shape(), note.codec(), record))
                        .asString(UTF_8)
                        .contains("\"level\":7")
                        .doesNotContain("unknown");
                Encodings.messagePack().write(note.shape(), note.codec(), record);
                note.readJson("{\"colour\":1}".getBytes(UTF_8));
            }
        } finally {
            logger.setFilter(null);
        }
        assertThat(warnings)
                .hasSize(3)
                .asString()
                .contains("Note has", "protobuf's JSON", "MessagePack", "unknown member");
    }

    @Test
    void deepNestingAndHugeLengthsAreRefused() {
        var nested = ByteString.EMPTY;
        for (int i = 0; i < 5_000; i++) {
            nested =
                    UnknownFieldSet.newBuilder()
                            .mergeLengthDelimitedField(3, nested)
                            .build()
                            .toByteString();
        }
        var messages =
                Map.of(
                        HEX.formatHex(nested.toByteArray()),
                        "nested deeper",
                        "7b".repeat(100_000),
                        "nested deeper",
                        "7affffffff07",
                        "cut off",
                        "1affffffffffffffffff01",
                        "cut off");
        messages.forEach((message, cause) -> {
            assertThatThrownBy(() -> note.read(HEX.parseHex(message)))
                    .isInstanceOf(Malformed.class)
                    .hasMessageContaining(cause);
            assertProblem(() -> note.readJson(replyWithUnknown(message)), cause);
        });
    }

    @Test
    void reflectionDescribesNegativeAndLargeNumbers() throws Exception {
        var files = Reflected.files(classes, List.of("relay.Relay"), "relay.proto");
        var level = Generation.link(files).values().iterator().next().findEnumTypeByName("Level");
        assertThat(level.getValues())
                .extracting(each -> each.getNumber())
                .containsExactly(0, -1, 1, Integer.MAX_VALUE);
    }

    @Test
    void theWidestMessageCompilesAndAWiderOneIsRefused(@TempDir Path folder) throws Exception {
        var longs =
                IntStream.rangeClosed(1, 126)
                        .mapToObj("int64 f%1$s = %1$s;"::formatted)
                        .collect(Collectors.joining());
        var file = "syntax = \"proto3\"; package wide;\nmessage Wide { %s %s last = 127; }";
        var names = List.of("wide.proto");
        Files.writeString(folder.resolve("wide.proto"), file.formatted(longs, "int32"));
        var wide = Compiled.of(folder, folder, names, OPTIONS).loadClass("wide.Wide");
        var builder = wide.getMethod("builder").invoke(null);
        assertThat(builder.getClass().getMethod("build").invoke(builder).toString())
                .contains("last=0");
        Files.writeString(folder.resolve("wide.proto"), file.formatted(longs, "double"));
        assertThat(Protoc.respond(folder, folder, names, OPTIONS).getError())
                .startsWith("wide.proto:2:1: Wide is too wide")
                .contains("it needs 255");
    }

    @Test
    void earlierDefaultsWarnAndChangeOnlyTypesThatNeedIt(@TempDir Path output) throws Exception {
        var earlier = Compiled.of(FOLDER, output, Protoc.files(FOLDER), "defaults=0.2.0");
        assertThat(earlier.loadClass("relay.Known").isEnum()).isTrue();
        assertThat(earlier.loadClass("relay.Key").getRecordComponents()).hasSize(2);
        assertThat(earlier.loadClass("relay.Level")).isInterface();
        assertThat(earlier.loadClass("relay.Old")).hasDeclaredFields("unknownFields");
        assertThat(Defaults.warning("default=0.3.0").orElseThrow())
                .endsWith("defaults=0.3.0 instead of default=0.3.0");
        assertThat(Defaults.warning("defaults=1.0.0-SNAPSHOT")).isEmpty();
    }

    private static byte[] replyWithUnknown(String hex) {
        return "{\"reply\":{\"$unknownFields\":\"%s\"}}"
                .formatted(Base64.getEncoder().encodeToString(HEX.parseHex(hex)))
                .getBytes(UTF_8);
    }

    private static void assertProblem(Runnable reading, String... words) {
        assertThatThrownBy(reading::run)
                .isInstanceOfSatisfying(
                        Fault.class,
                        fault -> assertThat(fault.problems().toString()).contains(words));
    }

    private static Object call(
            String type, @Nullable Object target, String name, Object... arguments)
            throws Exception {
        return Stream.of(classes.loadClass("relay." + type).getMethods())
                .filter(each ->
                        each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .filter(each ->
                        arguments.length == 0
                                || each.getParameterTypes()[0].isInstance(arguments[0]))
                .findFirst()
                .orElseThrow()
                .invoke(target, arguments);
    }
}
