package io.doudou.codec.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.Descriptor;

import io.doudou.codec.Cardinality;
import io.doudou.codec.Codec;
import io.doudou.codec.FieldKind;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.MessageShape;
import io.doudou.codec.NonFinite;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problems;
import io.doudou.memory.Decoding;
import io.doudou.memory.DecodingBudget;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Direct conversion has the same results as conversion via JSON: values, bytes, problems and
 * exceptions. A failure says how to replay it.
 */
class DirectProtobufTest {

    private static final int ROUNDS = Integer.getInteger("doudou.fuzz.rounds", 100);
    private static final long SEED = Long.getLong("doudou.fuzz.seed", System.nanoTime());
    private static final String REPLAY = "replay with -Ddoudou.fuzz.seed=" + SEED;

    private static final Codec DIRECT = Encodings.protobuf();
    private static final Codec BY_JSON = new ByJson(DIRECT);
    private static final MessageShape ALL = OracleShapes.ALL;
    private static final JsonCodec<@Nullable Object> LENIENT = new TreeCodec(false).of(ALL);
    private static final JsonCodec<@Nullable Object> STRICT = new TreeCodec(true).of(ALL);
    private static final Descriptor DESCRIPTOR = OracleShapes.DESCRIPTOR;

    /** A surrogate pair. */
    private static final String PAIR = "\ud83d\ude00";

    /** A codec without the direct fast path. */
    private record ByJson(Codec codec) implements Codec {
        @Override
        public String name() {
            return codec.name();
        }

        @Override
        public List<String> contentTypes() {
            return codec.contentTypes();
        }

        @Override
        public <T extends @Nullable Object> T read(
                MessageShape shape, byte[] message, String name, JsonCodec<T> of, Problems found) {
            return Codec.super.read(shape, message, name, NonFinite.allowedIn(of), found);
        }

        @Override
        public <T extends @Nullable Object> T readAnswer(
                MessageShape shape, byte[] message, JsonCodec<T> of, Problems found) {
            return Codec.super.readAnswer(shape, message, NonFinite.allowedIn(of), found);
        }

        @Override
        public byte[] toJson(MessageShape shape, byte[] message) {
            return codec.toJson(shape, message);
        }

        @Override
        public byte[] fromJson(MessageShape shape, byte[] json) {
            return codec.fromJson(shape, json);
        }
    }

    /** The result of decoding a message, as text: the value, the problems, or the refusal. */
    private static <T extends @Nullable Object> String outcome(
            Codec codec, byte[] message, JsonCodec<T> values, boolean isResponse) {
        var problems = new Problems();
        try {
            var value =
                    isResponse
                            ? codec.readAnswer(ALL, message, values, problems)
                            : codec.read(ALL, message, "all", values, problems);
            return problems.count() > 0 ? problems.list().toString() : json(values, value);
        } catch (Malformed refused) {
            return refused.toString();
        }
    }

    private static <T extends @Nullable Object> String json(JsonCodec<T> values, T value) {
        return new String(
                JsonWriter.write(NonFinite.allowedIn(values), value), StandardCharsets.UTF_8);
    }

    private static void assertAlike(byte[] message) {
        for (var values : List.of(LENIENT, STRICT)) {
            for (boolean isResponse : new boolean[] {true, false}) {
                assertThat(outcome(DIRECT, message, values, isResponse))
                        .as(REPLAY)
                        .isEqualTo(outcome(BY_JSON, message, values, isResponse));
            }
        }
    }

    private static byte[] random(Random random) {
        return Protos.random(ALL, DESCRIPTOR, random).message().toByteArray();
    }

    @Test
    void typicalMessagesAreReadAndWrittenDirectly() {
        var random = new Random(SEED);
        var values = LENIENT;
        int fallbacks = 0;
        for (int i = 0; i < ROUNDS; i++) {
            var message = random(random);
            try {
                var value = WireReader.read(ALL, message, values, false);
                assertThat(json(values, value))
                        .as(REPLAY)
                        .isEqualTo(outcome(BY_JSON, message, values, true));
                assertThat(WireWriter.write(ALL, values, value))
                        .as(REPLAY)
                        .isEqualTo(BY_JSON.write(ALL, values, value));
            } catch (FallbackToJson fallback) {
                fallbacks++;
            }
        }
        assertThat(fallbacks).as(REPLAY).isLessThan(ROUNDS / 20);
    }

    @Test
    void unsortedFieldsAreWrittenDirectlyInNumberOrder() {
        var random = new Random(SEED);
        for (int i = 0; i < ROUNDS; i++) {
            var value = BY_JSON.readAnswer(ALL, random(random), LENIENT, new Problems());
            assertThat(WireWriter.write(ALL, STRICT, value))
                    .as(REPLAY)
                    .isEqualTo(BY_JSON.write(ALL, LENIENT, value));
        }
    }

    @Test
    void unwritableValuesAreRefusedAlike() {
        for (var wrong :
                List.<Map<String, Object>>of(
                        Map.of("ONE_ENUM", "PURPLE"),
                        Map.of("ONE_MESSAGE", deep(100)),
                        Map.of("ONE_DECIMAL", new BigDecimal("1".repeat(2000))))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> BY_JSON.write(ALL, LENIENT, wrong));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> DIRECT.write(ALL, LENIENT, wrong));
        }
    }

    @Test
    void nanAndInfinityAreValidDirectlyAndThroughJson() {
        var value =
                Map.<String, Object>of(
                        "ONE_DOUBLE", Double.NaN, "OPTIONAL_FLOAT", Float.NEGATIVE_INFINITY);
        var message = WireWriter.write(ALL, LENIENT, value);

        assertThat(BY_JSON.write(ALL, NonFinite.allowedIn(LENIENT), value)).isEqualTo(message);
        assertThat(json(LENIENT, WireReader.read(ALL, message, LENIENT, true)))
                .contains("\"ONE_DOUBLE\":\"NaN\"", "\"OPTIONAL_FLOAT\":\"-Infinity\"");
        assertAlike(message);
    }

    @Test
    void textsOfAllKindsHaveTheSameBytes() {
        for (var text : List.of("", "a", "\0", "\u00e9", "\ufffd", PAIR, PAIR.substring(1))) {
            for (int count : new int[] {1, 127, 128, 20_000}) {
                var value = Map.<String, Object>of("ONE_STRING", text.repeat(count) + "x");
                var message = DIRECT.write(ALL, LENIENT, value);
                assertThat(message).isEqualTo(BY_JSON.write(ALL, LENIENT, value));
                assertAlike(message);
            }
        }
    }

    @Test
    void theHighestFieldNumberIsWrittenAndRead() {
        var shapes = ServiceShapes.of("far").record("Far").at((1 << 29) - 1);
        shapes.field("seal", Cardinality.ONE, FieldKind.BYTES).procedure("Far", "Far", "Far");
        var far = shapes.build().procedure("Far").orElseThrow().request();
        var values = new TreeCodec(false).of(far);
        var value = Map.<String, Object>of("seal", new byte[] {7});
        var message = BY_JSON.write(far, values, value);

        assertThat(WireWriter.write(far, values, value)).isEqualTo(message);
        assertThat(json(values, WireReader.read(far, message, values, true)))
                .isEqualTo("{\"seal\":\"Bw==\"}");
    }

    /** Nested trees; each adds two levels of JSON. */
    private static Map<String, Object> deep(int depth) {
        var tree = Map.<String, Object>of("trees", List.of());
        for (int i = 1; i < depth; i++) {
            tree = Map.of("trees", List.of(tree));
        }
        return tree;
    }

    /** A field whose content is a message. */
    private static byte[] field(int number, byte[] content) {
        var out = new ByteOutput();
        out.varint(number << 3 | ProtobufWire.LENGTH);
        out.varint(content.length);
        out.put(content);
        return out.toByteArray();
    }

    @Test
    void messagesMayNestAsDeepAsJson() {
        var field = requireNonNull(ALL.field("ONE_MESSAGE"));
        int one = field.number();
        int trees = requireNonNull(field.message().field("trees")).number();
        var tree = new byte[0];
        for (int depth = 0; depth < 70; depth++) {
            assertAlike(field(one, tree));
            tree = field(trees, tree);
        }
    }

    @Test
    void theValuesOfAShortMessageAreLimitedByTheMemoryBudget() {
        var shapes = ServiceShapes.of("wide").record("Wide");
        for (int i = 0; i < 200; i++) {
            shapes.field("list" + i, Cardinality.MANY, FieldKind.INT32);
        }
        shapes.record("Wides").field("all", Cardinality.MANY, "Wide");
        var shape = shapes.procedure("Wides", "Wides", "Wides").build();
        var wides = shape.procedure("Wides").orElseThrow().request();
        var values = new TreeCodec(false).of(wides);
        var many = new ByteOutput();
        for (int i = 0; i < 100_000; i++) {
            many.varint(1 << 3 | ProtobufWire.LENGTH);
            many.varint(0);
        }
        var message = many.toByteArray();
        var budget = new DecodingBudget(4 << 20, Duration.ZERO);
        assertThatThrownBy(() ->
                        Decoding.within(
                                budget,
                                () -> DIRECT.read(wides, message, "wides", values, new Problems())))
                .isEqualTo(DecodingBudget.tooLarge());
        assertThatExceptionOfType(Malformed.class)
                .isThrownBy(() -> DIRECT.toJson(wides, message))
                .withMessageContaining("bytes of JSON");
    }

    /** A second attempt would hide a defect, and cost twice the time for ever. */
    @Test
    void aCodecExceptionDoesNotCauseASecondPass() {
        var message = random(new Random(SEED));
        var count = new AtomicInteger();
        JsonCodec<String> defective =
                JsonCodec.of(
                        in -> {
                            count.incrementAndGet();
                            throw new IllegalStateException("a defect");
                        },
                        (out, value) -> {
                            count.incrementAndGet();
                            throw new IllegalStateException("a defect");
                        });
        assertThatIllegalStateException()
                .isThrownBy(() -> DIRECT.read(ALL, message, "all", defective, new Problems()));
        assertThatIllegalStateException()
                .isThrownBy(() -> DIRECT.readAnswer(ALL, message, defective, new Problems()));
        assertThatIllegalStateException().isThrownBy(() -> DIRECT.write(ALL, defective, ""));
        assertThat(count).hasValue(3);
    }

    @Test
    void messagesOfAllKindsHaveTheSameValuesAndProblems() {
        var random = new Random(SEED);
        for (int i = 0; i < ROUNDS; i++) {
            assertAlike(random(random));
        }
    }

    @Test
    void corruptedMessagesHaveTheSameValuesProblemsAndRefusals() {
        var random = new Random(SEED);
        for (int i = 0; i < 2 * ROUNDS; i++) {
            var bytes = random(random);
            for (int j = random.nextInt(3); j >= 0 && bytes.length > 0; j--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            assertAlike(bytes);
        }
    }

    @Test
    void messagesInPiecesHaveTheSameValues() {
        var random = new Random(SEED);
        for (int i = 0; i < ROUNDS; i++) {
            var one = random(random);
            var other = random(random);
            var both = ByteBuffer.allocate(one.length + other.length);
            assertAlike(both.put(one).put(other).array());
        }
    }

    @Test
    void messagesThatAreCutOffAreRefusedAlike() {
        var message = random(new Random(SEED));
        for (int i = 0; i < message.length; i++) {
            assertAlike(java.util.Arrays.copyOf(message, i));
        }
    }
}
