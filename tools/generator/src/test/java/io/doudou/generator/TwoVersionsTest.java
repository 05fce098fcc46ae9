package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.Backbone;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.http.HttpOptions;
import io.doudou.http.ServiceClient;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Calls between two versions of an interface, in the encodings that leave out zeros. */
@SuppressWarnings("deprecation") // Backbone
class TwoVersionsTest {

    private static final String SOURCE =
            """
            package bank;

            import io.doudou.service.*;
            import io.doudou.stream.Source;
            import java.util.*;
            import java.util.function.Function;

            @Service
            public interface Bank {
                Transfer move(Transfer transfer);
                Source<Transfer> watch(Transfer transfer);
                Source<Transfer> moveAll(Source<Transfer> transfers);
                Optional<Transfer> cancel(Transfer transfer);
                void pay(Payment payment);
                Payment refund();
                void note(Note note);
                Source<Transfer> noteAll(Source<Note> notes);
                Huge keep(Huge huge);

                %s
                enum Many { %s }

                record Server(List<String> seen) implements Bank {
                    public Transfer move(Transfer it) { seen.add("" + it); return it; }
                    public Source<Transfer> watch(Transfer it) { return Source.of(List.of(move(it))); }
                    public Source<Transfer> moveAll(Source<Transfer> all) { return all.map(this::move); }
                    public Optional<Transfer> cancel(Transfer it) { return Optional.empty(); }
                    public void pay(Payment it) { seen.add("" + it); }
                    public Payment refund() { return PAYMENT; }
                    public void note(Note it) { seen.add("" + it); }
                    public Source<Transfer> noteAll(Source<Note> all) { return watch(TRANSFER); }
                    public Huge keep(Huge it) { seen.add("" + it); return it; }
                }

                record Caller(Bank bank) implements Function<String, Object> {
                    public Object apply(String method) {
                        return switch (method) {
                            case "move" -> bank.move(TRANSFER);
                            case "watch" -> first(bank.watch(TRANSFER));
                            case "moveAll" -> first(bank.moveAll(Source.of(List.of(TRANSFER))));
                            case "noteAll" -> first(bank.noteAll(Source.of(List.of())));
                            case "cancel" -> bank.cancel(TRANSFER);
                            case "refund" -> bank.refund();
                            case "keep" -> bank.keep(new Huge(1, 2, List.of()));
                            case "pay" -> { bank.pay(PAYMENT); yield ""; }
                            default -> { bank.note(new Note(Optional.of("late"))); yield ""; }
                        };
                    }

                    private static Object first(Source<Transfer> all) {
                        try (all) { return all.next(); }
                    }
                }
            }
            """;

    private static final String OLDER =
            """
            enum State { OPEN, PAID, @IfUnknown OTHER }
            sealed interface Kind {}
            record Charge(int fee) implements Kind {}
            record Transfer(long from, long to, State state, Kind kind, @Default("5") int days) {}
            record Payment(long id) {}
            record Note(Optional<String> text) {}
            record Huge(int a, int b, List<Many> many) {}
            Transfer TRANSFER = new Transfer(1, 0, State.PAID, new Charge(3), 0);
            Payment PAYMENT = new Payment(7);
            """;

    private static final String NEWER =
            """
            enum State { OPEN, VOID, PAID, @IfUnknown OTHER }
            sealed interface Kind {}
            record Bonus(int points) implements Kind {}
            record Charge(int fee) implements Kind {}
            record Transfer(long to, long from, @Default("EUR") String currency, State state,
                    Kind kind, @Default("5") int days) {}
            record Payment(long id, long cents) {}
            record Note(Optional<String> remark) {}
            record Huge(int b, int a, List<Many> many) {}
            Transfer TRANSFER = new Transfer(0, 1, "", State.VOID, new Charge(3), 0);
            Payment PAYMENT = new Payment(7, 1250);
            """;

    private static Compiled older;
    private static Compiled newer;

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<String> seen = new CopyOnWriteArrayList<>();

    private enum Way {
        GRPC("grpc", "json"),
        MICRO_PROTOBUF("mucp", "protobuf"),
        MICRO_JSON("mucp", "json"),
        TRANSPORT("", "protobuf");

        private final String scheme;
        private final String codec;

        Way(String scheme, String codec) {
            this.scheme = scheme;
            this.codec = codec;
        }
    }

    @BeforeAll
    static void compile(@TempDir Path one, @TempDir Path other) throws Exception {
        // Random names, so that their description is too large even when it is compressed.
        var many =
                new Random(1)
                        .longs(500)
                        .mapToObj("C%X"::formatted)
                        .collect(Collectors.joining(","));
        older =
                Compiled.file(
                        Files.writeString(one.resolve("Bank.java"), SOURCE.formatted(OLDER, many)));
        newer =
                Compiled.file(
                        Files.writeString(
                                other.resolve("Bank.java"), SOURCE.formatted(NEWER, many)));
    }

    @AfterEach
    void close() throws Exception {
        for (var each : resources.reversed()) {
            each.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void valuesKeepTheirNamesANewOneGetsItsDefaultAndEachCallRunsOnce(Way way) throws Exception {
        var call = connect(older, way, newer);

        for (var method : List.of("move", "move", "watch", "moveAll")) {
            assertThat(call.apply(method))
                    .hasToString("Transfer[from=1, to=0, state=PAID, kind=Charge[fee=3], days=0]");
        }

        assertThat(seen)
                .hasSize(4)
                .containsOnly(
                        "Transfer[to=0, from=1, currency=EUR, state=PAID, kind=Charge[fee=3],"
                                + " days=0]");
        assertThat(call.apply("cancel")).hasToString("Optional.empty");
    }

    @ParameterizedTest
    @EnumSource
    void anOlderNodeIgnoresANewComponentAndFallsBackForANewConstant(Way way) throws Exception {
        var call = connect(newer, way, older);

        assertThat(call.apply("move"))
                .hasToString(
                        "Transfer[to=0, from=1, currency=EUR, state=OTHER, kind=Charge[fee=3],"
                                + " days=0]");
        call.apply("pay");
        assertThat(seen).endsWith("Payment[id=7]");
    }

    @ParameterizedTest
    @EnumSource
    void equalVersionsKeepTheirZerosDespiteDefaults(Way way) throws Exception {
        var call = connect(newer, way, newer);

        for (var method : List.of("move", "watch", "moveAll")) {
            assertThat(call.apply(method))
                    .hasToString(
                            "Transfer[to=0, from=1, currency=, state=VOID, kind=Charge[fee=3],"
                                    + " days=0]");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRequestOrResponseWithoutARequiredValueIsRefused(Way way) throws Exception {
        assertThatThrownBy(() -> connect(older, way, newer).apply("pay"))
                .isInstanceOfSatisfying(
                        Fault.class,
                        fault ->
                                assertThat(fault.problems().getFirst().sentence())
                                        .contains("cents is required"));
        assertThatThrownBy(() -> connect(newer, way, older).apply("refund"))
                .isInstanceOf(Malformed.class)
                .hasMessageContaining("cents is required");
        assertThat(seen).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aRenamedComponentFailsTheCallWithTheRemedy(Way way) throws Exception {
        var call = connect(older, way, newer);

        for (var method : List.of("note", "noteAll")) {
            assertThatThrownBy(() -> call.apply(method))
                    .isInstanceOfSatisfying(
                            Fault.class,
                            fault -> assertThat(fault.code()).isEqualTo("layout.incompatible"))
                    .hasMessageContainingAll("\"text\"", "@JsonName");
        }
        assertThat(seen).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aLayoutThatIsTooLargeForAHeaderIsSentByNames(Way way) throws Exception {
        try (var log = new LogLines("io.doudou.protobuf")) {
            assertThat(connect(older, way, newer).apply("keep"))
                    .hasToString("Huge[a=1, b=2, many=[]]");
            assertThat(log.with("too large to compare")).hasSize(1);
        }
        assertThat(seen).containsExactly("Huge[b=2, a=1, many=[]]");
    }

    @Test
    void inJsonOnlyAProgramOfGoMicroMeansZeroByOmittingAValueWithADefault() throws Exception {
        moveByHand("User-Agent", "curl");
        moveByHand("Micro-Id", "1");

        assertThat(seen)
                .containsExactly(
                        "Transfer[to=0, from=0, currency=EUR, state=OPEN, kind=Charge[fee=0],"
                                + " days=5]",
                        "Transfer[to=0, from=0, currency=, state=OPEN, kind=Charge[fee=0],"
                                + " days=0]");
    }

    @Test
    void aLayoutThatWasPassedOnFromAnotherCallIsIgnored() throws Exception {
        moveByHand("Micro-Layout", "shop/Shop.Buy 0123456789abcdef");

        assertThat(seen).hasSize(1);
    }

    private void moveByHand(String header, String value) throws Exception {
        var node = serve(newer, Application.with(settings(Map.of())));
        var request =
                HttpRequest.newBuilder(URI.create(node.address() + "/"))
                        .version(HttpClient.Version.HTTP_1_1)
                        .header("Content-Type", "application/json")
                        .header("Micro-Endpoint", "Bank.Move")
                        .header(header, value)
                        .POST(BodyPublishers.ofString("{\"kind\":{\"Charge\":{}}}"));
        try (var http = HttpClient.newHttpClient()) {
            http.send(request.build(), BodyHandlers.discarding());
        }
    }

    @SuppressWarnings("unchecked") // Bank.Caller is such a function.
    private Function<String, Object> connect(Compiled caller, Way way, Compiled node)
            throws Exception {
        var bank =
                caller.type("bank.BankClient")
                        .getMethod("of", ServiceClient.class)
                        .invoke(null, client(way, node));
        return (Function<String, Object>)
                caller.type("bank.Bank$Caller").getConstructors()[0].newInstance(bank);
    }

    private ServiceClient client(Way way, Compiled node) throws Exception {
        if (way == Way.TRANSPORT) {
            var backbone = opened(Backbone.inMemory());
            var settings = settings(Map.of("GDD_RPC_CODEC", way.codec));
            serve(node, Application.with(settings, backbone));
            return opened(Application.with(settings, backbone)).client("bank");
        }
        var address =
                serve(node, Application.with(settings(Map.of())))
                        .address()
                        .replaceFirst("http", way.scheme);
        return opened(
                        Application.with(
                                settings(Map.of("GDD_RPC_CODEC", way.codec, "BANK", address))))
                .client("bank");
    }

    private static Settings settings(Map<String, String> environment) {
        return Settings.load(new String[0], environment, Path.of("no-such-folder"))
                .with(HttpOptions.HOST, "127.0.0.1")
                .with(HttpOptions.PORT, 0);
    }

    private <T extends AutoCloseable> T opened(T resource) {
        resources.add(resource);
        return resource;
    }

    private Application serve(Compiled version, Application application) throws Exception {
        var server = version.type("bank.Bank$Server").getConstructors()[0].newInstance(seen);
        return opened(application).serve(version.routes("bank.Bank", server)).start();
    }
}
