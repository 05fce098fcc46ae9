package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Delivery;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.fault.Malformed;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** What a generated receiver makes of other programs' messages, with old and new defaults. */
class ForeignEventsTest {

    private static final String SOURCE =
            """
            package shop;

            import io.doudou.service.*;
            import java.util.*;

            public interface Events {
                record Price(String articleId, long cents) {}
                record Note(Optional<String> text) {}
                record Whole(String id, Price data) {}
                record Envelope(Price payload) {}
                record Change(String op, Optional<Price> before, Optional<Price> after) {}
                record Sold(long cents) {}
                record Doc(String id) {}
                record Entry(String id, String type) {}
                record Notice(String type, String subject) {}
                record Attributes(String specversion, String id, String type) {}
                record Data(Entry data) {}
                record Counted(long id) {}
                record Draft(String id, Optional<String> note) {}
                record Blob(Optional<String> name, Optional<Map<String, String>> data) {}
                record Loose(Optional<String> subject, Optional<String> tenant, Optional<Price> data) {}

                @Topic("prices") void price(Price event);
                @Topic("notes") void note(Note event);
                @Topic("wholes") void whole(Whole event);
                @Topic("docs") void doc(Doc event);
                @Topic("entries") void entry(Entry event);
                @Topic("notices") void notice(Notice event);
                @Topic("attributes") void attributes(Attributes event);
                @Topic("data") void data(Data event);
                @Topic("counts") void counted(Counted event);
                @Topic("drafts") void draft(Draft event);
                @Topic("blobs") void blob(Blob event);
                @Topic("looses") void loose(Loose event);
                @Topic("envelopes") void envelope(Envelope event);
                @Topic("changes") void change(Change event);
                @Topic("${sales.topic:sales}") void offered(Price event);
                @Topic(value = "${sales.topic:sales}", kind = "com.acme.sold") void sold(Sold event);
            }
            """;

    private static final String OLD = "0.3.0";
    private static final String NEW = "0.4.0";
    private static final String NEXT = "0.5.0";
    private static final Message PAYMENT =
            cloudEvent("paid", "\"data\":{\"id\":\"p7\",\"type\":\"card\"}");
    private static final String TEA = "{\"articleId\":\"tea\",\"cents\":450}";
    private static final String TEA_READ = "Price[articleId=tea, cents=450]";

    private static Compiled compiled;
    private final List<String> calls = new ArrayList<>();

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        compiled = Compiled.file(Files.writeString(folder.resolve("Events.java"), SOURCE));
    }

    @Test
    void anOldProjectStillGetsZerosAndIsWarnedOnce() throws Exception {
        try (var log = new LogLines(Listeners.class)) {
            var water = Message.of("{\"articleId\":\"water\"}");
            deliver(on("Price"), OLD, Message.of(TEA));
            assertThat(log.with("lacks a value of Price")).isEmpty();
            deliver(on("Price"), OLD, water, water);

            assertThat(calls).endsWith("Price[articleId=water, cents=0]").hasSize(3);
            assertThat(log.with("lacks a value of Price"))
                    .singleElement()
                    .asString()
                    .contains("omittedAsZero()");
        }
    }

    @Test
    void anOldProjectSkipsTombstonesWithAWarning() throws Exception {
        try (var log = new LogLines(Listeners.class)) {
            deliver(on("Price"), OLD, Message.tombstone("tea"));

            assertThat(calls).isEmpty();
            assertThat(log.with("tombstones of prices are skipped")).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "null",
                "{\"order\":7}",
                "{\"schema\":{},\"payload\":{}}",
                "{\"specversion\":\"1.0\",\"data\":{}}"
            })
    void noProjectGetsAnEventOfZeros(String body) {
        assertThatThrownBy(() -> deliver(on("Price"), OLD, Message.of(body)))
                .isInstanceOf(Malformed.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"articleId\":\"tea\"}", "{\"articleId\":\"tea\",\"cents\":null}"})
    void aNewProjectGetsNoZeroThatWasNotSent(String body) {
        assertThatThrownBy(() -> deliver(on("Price"), NEW, Message.of(body)))
                .isInstanceOf(Malformed.class)
                .hasMessageContainingAll("event.cents", "omittedAsZero()");
    }

    @Test
    void namesMayStillBeSpelledAsInOtherLanguages() throws Exception {
        deliver(on("Price"), NEW, Message.of("{\"article_id\":\"tea\",\"Cents\":\"450\"}"));

        assertThat(calls).containsExactly(TEA_READ);
    }

    @Test
    void aSenderThatOmitsZerosMaySendNoMemberAtAll() throws Exception {
        var empty = Message.of("{}");
        deliver(on("Price"), NEW, empty.with("Micro-Id", "1"));
        deliver(on("Price"), NEW, empty.with(Message.CONTENT_TYPE, "application/protobuf+json"));
        deliver(on("Price").omittedAsZero(), NEW, empty);

        assertThat(calls).hasSize(3).containsOnly("Price[articleId=, cents=0]");
    }

    @Test
    void anotherEventOfGoMicroIsADeadLetterAndWarnsAnOldProject() throws Exception {
        var order = Message.of("{\"order\":4}").with("Micro-Id", "1");
        assertThatThrownBy(() -> deliver(on("Price"), NEW, order))
                .isInstanceOf(Malformed.class)
                .hasMessageContaining("no member of Price, such as articleId, but order");
        try (var log = new LogLines(Listeners.class)) {
            deliver(on("Price"), OLD, order, order);

            assertThat(calls).hasSize(2).containsOnly("Price[articleId=, cents=0]");
            assertThat(log.with("no member of Price")).hasSize(1);
        }
    }

    @Test
    void aRecordOfOptionalValuesTakesAnEmptyObjectButNoOtherOne() throws Exception {
        deliver(on("Note"), NEW, Message.of("{}"));

        assertThat(calls).hasSize(1);
        assertThatThrownBy(() -> deliver(on("Note"), NEW, Message.of(TEA)))
                .hasMessageContaining("no member of Note, such as text, but articleId, cents");
    }

    @Test
    void theRecordsThatTheReasonsProposeReadDebeziumsEnvelopes() throws Exception {
        deliver(on("Envelope"), NEW, Message.of("{\"schema\":{},\"payload\":" + TEA + "}"));
        deliver(
                on("Change"),
                NEW,
                Message.of("{\"op\":\"c\",\"before\":null,\"after\":" + TEA + "}"));

        assertThat(calls).hasSize(2).allMatch(call -> call.contains(TEA_READ));
    }

    @Test
    void aStructuredCloudEventNeedsNoLabelAndMayHaveEncodedData() throws Exception {
        var encoded = Base64.getEncoder().encodeToString(TEA.getBytes(StandardCharsets.UTF_8));
        deliver(
                on("Price"),
                NEW,
                cloudEvent("price", "\"data\":" + TEA),
                cloudEvent("price", "\"data_base64\":\"" + encoded + "\""));

        assertThat(calls).containsExactly(TEA_READ, TEA_READ);
        assertThatThrownBy(() ->
                        deliver(on("Price"), NEW, cloudEvent("price", "\"data_base64\":\"?\"")))
                .isInstanceOf(Malformed.class);
    }

    @Test
    void aRecordThatDescribesTheWholeCloudEventStillGetsIt() throws Exception {
        deliver(on("Whole"), OLD, cloudEvent("price", "\"data\":" + TEA));

        assertThat(calls).containsExactly("Whole[id=e1, data=" + TEA_READ + "]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ce_", "ce-", "cloudEvents_", "cloudEvents:", ""})
    void aBinaryCloudEventHasItsIdAndChoosesItsMethodByType(String prefix) throws Exception {
        var event =
                Message.of("{\"cents\":5}")
                        .with(prefix + "specversion", "1.0")
                        .with(prefix + "id", "e1")
                        .with(prefix + "source", "/shop")
                        .with(prefix + "type", "com.acme.sold");
        deliver(on("Offered").and(on("Sold")), NEW, event);

        assertThat(event.id()).contains("e1");
        assertThat(calls).containsExactly("Sold[cents=5]");
    }

    @Test
    void aBinaryCloudEventWithoutASourceStillChoosesItsMethod() throws Exception {
        var event = Message.of(TEA).with("ce-specversion", "1.0").with("ce-type", "com.acme.sold");
        deliver(on("Offered").and(on("Sold")), NEW, event.with("ce-id", "e1"));

        assertThat(calls).containsExactly("Sold[cents=450]");
    }

    @Test
    void theIdOfAFlawedCloudEventIsNotTakenForThatOfItsData() throws Exception {
        var whole = cloudEvent("doc", "\"data\":{\"id\":\"real\"}");
        deliver(
                on("Doc"),
                NEW,
                Message.of(whole.text().replace("\"source\":\"/shop\",", "")),
                whole.with(Message.CONTENT_TYPE, "application/octet-stream"));

        assertThat(calls).hasSize(2).containsOnly("Doc[id=real]");
    }

    @Test
    void otherJsonMayHaveAMemberSpecversion() throws Exception {
        deliver(on("Doc"), NEW, Message.of("{\"specversion\":\"2\",\"id\":\"real\"}"));

        assertThat(calls).containsExactly("Doc[id=real]");
    }

    @Test
    void aRecordWithItsOwnOptionalDataGetsTheDataOfACloudEvent() throws Exception {
        deliver(on("Blob"), NEW, cloudEvent("blob", "\"data\":{\"name\":\"real\"}"));

        assertThat(calls).containsExactly("Blob[name=Optional[real], data=Optional.empty]");
    }

    @Test
    void aRecordOfOptionalAttributesStillGetsTheEnvelope() throws Exception {
        var data = TEA.replace("{", "{\"subject\":\"inner\",");
        deliver(on("Loose"), OLD, cloudEvent("price", "\"data\":" + data));

        assertThat(calls).singleElement().asString().contains(TEA_READ).doesNotContain("inner");
    }

    @Test
    void aRecordThatFitsAttributesAndDataKeepsWhatItsReleaseGaveIt() throws Exception {
        try (var log = new LogLines(Listeners.class)) {
            deliver(on("Entry"), OLD, PAYMENT, PAYMENT);
            deliver(on("Entry"), NEW, PAYMENT);

            assertThat(calls)
                    .containsExactly(
                            "Entry[id=e1, type=paid]",
                            "Entry[id=e1, type=paid]",
                            "Entry[id=p7, type=card]");
            assertThat(log.with("Entry fits both")).hasSize(2);
        }
    }

    @Test
    void withTheNextDefaultsSuchARecordSaysWhichItMeans() throws Exception {
        assertThatThrownBy(() -> deliver(on("Entry"), NEXT, PAYMENT))
                .isInstanceOf(Malformed.class)
                .hasMessageContainingAll("String specversion", "Envelope(Entry data)");
        deliver(on("Attributes"), NEXT, PAYMENT);
        deliver(on("Data"), NEXT, PAYMENT);

        assertThat(calls)
                .containsExactly(
                        "Attributes[specversion=1.0, id=e1, type=paid]",
                        "Data[data=Entry[id=p7, type=card]]");
    }

    @Test
    void anOldProjectStillGetsTheAttributesThatOnlyTheEnvelopeHas() throws Exception {
        var event = cloudEvent("paid", "\"subject\":\"s\",\"data\":{\"id\":\"p7\"}");
        try (var log = new LogLines(Listeners.class)) {
            deliver(on("Notice"), OLD, event);

            assertThat(calls).containsExactly("Notice[type=paid, subject=s]");
            assertThat(log.with("Notice gets the attributes")).hasSize(1);
        }
        assertThatThrownBy(() -> deliver(on("Notice"), NEW, event)).isInstanceOf(Malformed.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {OLD, NEW, NEXT})
    void aRecordThatTheAttributesCannotFillGetsTheData(String defaults) throws Exception {
        deliver(on("Price"), defaults, cloudEvent("a", "\"data\":" + TEA));
        deliver(on("Counted"), defaults, cloudEvent("a", "\"data\":{\"id\":7}"));
        deliver(on("Draft"), defaults, PAYMENT);

        assertThat(calls)
                .containsExactly(TEA_READ, "Counted[id=7]", "Draft[id=p7, note=Optional.empty]");
    }

    @Test
    void anOldProjectsRecordOfOptionalValuesStillTakesOtherMembers() throws Exception {
        try (var log = new LogLines(Listeners.class)) {
            deliver(on("Note"), OLD, Message.of("{\"phone\":\"1\"}"));

            assertThat(calls).containsExactly("Note[text=Optional.empty]");
            assertThat(log.with("no member of Note")).hasSize(1);
        }
    }

    @Test
    void inATopicWithKindsACloudEventOfAnotherTypeReachesNoMethod() throws Exception {
        var both = on("Offered").and(on("Sold"));
        deliver(both, NEW, cloudEvent("com.acme.sold", "\"data\":" + TEA));

        assertThatThrownBy(() -> deliver(both, NEW, cloudEvent("com.acme.lost", "\"data\":" + TEA)))
                .hasMessageContaining("no method for events of the kind com.acme.lost");
        assertThat(calls).containsExactly("Sold[cents=450]");
    }

    @Test
    void tombstonesAreAskedForByTopicAndNeedAKey() throws Exception {
        var keyless = Message.tombstone("tea").without(Message.KEY);

        assertThatThrownBy(() -> on("Price").and(on("Note")).onTombstone(calls::add))
                .hasMessageContaining("one topic, but these have [prices, notes]");
        assertThatThrownBy(() -> deliver(on("Price").onTombstone(calls::add), NEW, keyless))
                .hasMessageContaining("has no key");
    }

    @Test
    void settingsCannotGiveTwoEventsOneTopic() throws Exception {
        var settings = Settings.none().with(Option.text("SALES_TOPIC", ""), "notes");

        assertThatThrownBy(() -> on("Offered").and(on("Note")).list(settings))
                .hasMessageContaining("have the same topic, notes");
    }

    @Test
    void theCompilerRefusesAMalformedPlaceholder(@TempDir Path folder) throws Exception {
        var source = SOURCE.replace("\"notes\"", "\"${notes\"");
        var file = Files.writeString(folder.resolve("Events.java"), source);

        assertThat(Compilation.of(Compilation.Compiler.JAVAC, List.of(file), folder).problems())
                .anyMatch(problem -> problem.contains("${name} or ${name:default}"));
    }

    private static Message cloudEvent(String type, String data) {
        return Message.of(
                "{\"specversion\":\"1.0\",\"id\":\"e1\",\"source\":\"/shop\",\"type\":\"%s\",%s}"
                        .formatted(type, data));
    }

    private Listeners on(String method) throws Exception {
        Listeners.Typed<Object> receiver = event -> calls.add(event.toString());
        var factory =
                compiled.type("shop.EventsTopics").getMethod("on" + method, Listeners.Typed.class);
        return (Listeners) factory.invoke(null, receiver);
    }

    private static void deliver(Listeners listeners, String defaults, Message... messages)
            throws Exception {
        var settings = Settings.none().with(Option.text("GDD_DEFAULTS", ""), defaults);
        var listener = listeners.list(settings).getFirst();
        for (var message : messages) {
            listener.receiver().receive(new Delivery(listener.topic(), message, 1));
        }
    }
}
