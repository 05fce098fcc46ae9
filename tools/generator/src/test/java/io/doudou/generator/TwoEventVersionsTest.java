package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Empty;

import io.doudou.broker.Broker;
import io.doudou.broker.Delivery;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Publisher;
import io.doudou.broker.StoredMessages;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionPlan;
import io.doudou.codec.JsonReader;
import io.doudou.codec.binary.Encodings;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problems;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Events that another version of their record has written, or another kind of program. */
class TwoEventVersionsTest {

    private static final String SOURCE =
            """
            package shop;

            import io.doudou.service.*;
            import java.util.*;

            public interface Events {
                enum Size { SMALL, @IfUnknown OTHER }
                record First(long id, long cents) {}
                record Grown(@Default("1") int count, long cents, long id) {}
                record Stricter(long id, long cents, Size size) {}
                record Narrow(int id) {}
                record Filter(Optional<List<String>> tags, Optional<Map<String, Long>> sums, Optional<List<Long>> ids) {}

                @Topic("FIRST") void first(First event);
                @Topic("GROWN") void grown(Grown event);
                @Topic("STRICTER") void stricter(Stricter event);
                @Topic("NARROW") void narrow(Narrow event);
                @Topic("FILTER") void filter(Filter event);
            }
            """;

    private static final Message WITHOUT_CENTS =
            Message.of("{\"id\":7}").with(Message.CONTENT_TYPE, "application/json");

    private static Compiled compiled;

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        compiled = Compiled.file(Files.writeString(folder.resolve("Events.java"), SOURCE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "protobuf", "msgpack"})
    void aValueThatThePublisherLacksGetsItsDefaultOrIsRefused(String encoding) throws Exception {
        var event = published(encoding);

        assertThat(read("FIRST", event)).isEqualTo("First[id=7, cents=0]");
        assertThat(read("GROWN", event)).isEqualTo("Grown[count=1, cents=0, id=7]");
        assertThatThrownBy(() -> read("STRICTER", event))
                .isInstanceOf(Malformed.class)
                .hasMessageContaining("event.size is required");
    }

    @Test
    void anEventThatAnEarlierReleaseStoredOpensAndGetsNoZeros() throws Exception {
        var stored = StoredMessages.fromStore(WITHOUT_CENTS.with("Tenant", "acme"));

        assertThat(read("NARROW", stored)).isEqualTo("Narrow[id=7]");
        assertThatThrownBy(() -> read("FIRST", stored))
                .hasMessageContaining("event.cents is required");
    }

    @Test
    void anUnknownProducerGetsDefaultsAndMayLeaveOutZeros() throws Exception {
        assertThat(readWithEarlierDefaults("GROWN", WITHOUT_CENTS))
                .isEqualTo("Grown[count=1, cents=0, id=7]");
    }

    @Test
    void goMicroLeavesOutZerosWhateverTheDefault() throws Exception {
        assertThat(read("GROWN", WITHOUT_CENTS.with("Micro-Id", "1")))
                .isEqualTo("Grown[count=0, cents=0, id=7]");
    }

    @Test
    void headersThatAProgramCopiesToAnotherEventSayNothingAboutIt() throws Exception {
        var json = Message.of(published("json").header(), WITHOUT_CENTS.body());
        var binary = Message.of(published("protobuf").header(), protobuf("0802").body());

        assertThat(readWithEarlierDefaults("FIRST", json)).isEqualTo("First[id=7, cents=0]");
        assertThat(readWithEarlierDefaults("GROWN", binary))
                .isEqualTo("Grown[count=2, cents=0, id=0]");
    }

    @Test
    void theLayoutHeaderTurnsNoOtherHeaderIntoMetadata() throws Exception {
        assertThat(published("json").with("source", "import").scope().metadata()).isEmpty();
    }

    @Test
    void anUnknownNumberIsTheFallbackConstant() throws Exception {
        assertThat(readWithEarlierDefaults("STRICTER", protobuf("1809"))).contains("size=OTHER");
        assertThat(readWithEarlierDefaults("STRICTER", Message.of("{\"size\":9}")))
                .contains("size=OTHER");
    }

    @Test
    void aNumberThatIsTooLargeForAnIntIsRefused() throws Exception {
        var fiveBillion = protobuf("0880e497d012");
        var shape = compiled.shapes("shop.Events").topic("NARROW").orElseThrow();
        var codec = compiled.codec("shop.Events", "NARROW");

        assertThat(read("FIRST", fiveBillion)).contains("id=5000000000");
        assertThat(read("NARROW", protobuf("08ffffffffffffffffff01"))).contains("id=-1");
        assertThatThrownBy(() ->
                        Encodings.protobuf()
                                .readAnswer(shape, fiveBillion.body(), codec, new Problems()))
                .hasMessageContaining("more than 32 bits for id");
    }

    @Test
    void aNewComponentWithASimilarNameIsIgnored() throws Exception {
        var event =
                Message.of("{\"id\":7,\"iD\":8}").with(Message.CONTENT_TYPE, "application/json");

        assertThat(read("NARROW", StoredMessages.fromStore(event))).isEqualTo("Narrow[id=7]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{\"tags\":[],\"ids\":[1]}", "{\"sums\":{}}", "{\"ids\":[]}"})
    void inProtobufAnEmptyCollectionDiffersFromNone(String json) throws Exception {
        var shape = compiled.shapes("shop.Events").topic("FILTER").orElseThrow();
        var codec = compiled.codec("shop.Events", "FILTER");
        var problems = new Problems();
        var filter = JsonReader.readAnswer(json.getBytes(StandardCharsets.UTF_8), codec, problems);

        var bytes = Encodings.protobuf().write(shape, codec, filter);

        assertThat(Encodings.protobuf().readAnswer(shape, bytes, codec, problems))
                .isEqualTo(filter);
        assertThat(problems.list()).isEmpty();
        assertThat(Empty.parseFrom(bytes).toByteArray())
                .as("valid for Google's library")
                .hasSameSizeAs(bytes);
        assertThat(Encodings.protobuf().toJson(shape, bytes)).asString().isEqualTo(json);
    }

    private static Message protobuf(String hex) {
        return Message.of(HexFormat.of().parseHex(hex))
                .with(Message.CONTENT_TYPE, "application/protobuf");
    }

    private static Message published(String encoding) throws Exception {
        var codec = compiled.codec("shop.Events", "FIRST");
        var shape = compiled.shapes("shop.Events").topic("FIRST").orElseThrow();
        var received = new CompletableFuture<Message>();
        try (var broker = Broker.inMemory(Ticker.system(), new Random(1))) {
            broker.subscribe(
                    "orders",
                    delivery -> received.complete(delivery.message()),
                    SubscriptionOptions.queue("test"));
            Encodings.standard()
                    .named(encoding)
                    .map(other -> Publisher.encoded(broker, "orders", codec, other, shape))
                    .orElseGet(() -> Publisher.json(broker, "orders", codec))
                    .publish(
                            compiled.type("shop.Events$First")
                                    .getConstructors()[0]
                                    .newInstance(7, 0));
            return received.get();
        }
    }

    private static String read(String version, Message event) throws Exception {
        return read(version, event, Settings.none());
    }

    /** These take a missing value of an unknown sender for zero. */
    private static String readWithEarlierDefaults(String version, Message event) throws Exception {
        return read(version, event, Settings.none().with(ProjectDefaults.SETTING, "0.3.0"));
    }

    private static String read(String version, Message event, Settings settings) throws Exception {
        var shapes = compiled.shapes("shop.Events");
        var read = new ArrayList<>();
        var listeners =
                Listeners.none()
                        .json(
                                version,
                                compiled.codec("shop.Events", version),
                                () -> shapes,
                                read::add);
        SubscriptionPlan.of(List.of(listeners), Optional.empty(), () -> {}, true, settings)
                .getFirst()
                .receiver()
                .receive(new Delivery(version, event, 1));
        return read.getFirst().toString();
    }
}
