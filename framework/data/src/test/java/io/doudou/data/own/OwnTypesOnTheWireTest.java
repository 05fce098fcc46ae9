package io.doudou.data.own;

import static io.doudou.data.own.Sources.call;
import static io.doudou.data.own.Twins.OWN;
import static io.doudou.data.own.Twins.PLAIN;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * In each place of an interface or event, an own type is the same as the type that it stands for.
 */
@ParameterizedClass
@ValueSource(booleans = {false, true})
@Tag("thorough")
class OwnTypesOnTheWireTest {

    @AutoClose private static final HttpClient HTTP = HttpClient.newHttpClient();

    @Parameter private boolean isEclipse;

    @AutoClose private final Application server = Application.onFreePort(Settings.none());

    private Sources sources;

    @BeforeEach
    void compile() {
        sources = isEclipse ? Twins.byEclipse() : Twins.BY_JAVAC;
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc"})
    void aPlainClientCallsAServiceWithOwnTypes(String scheme) throws Exception {
        callAll(scheme, PLAIN, OWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc"})
    void aClientWithOwnTypesCallsAPlainService(String scheme) throws Exception {
        callAll(scheme, OWN, PLAIN);
    }

    private void callAll(String scheme, String caller, String service) throws Exception {
        serve(service);
        var address = Map.of("ECHO", server.address().replaceFirst("http", scheme));
        try (var app = Application.with(Settings.load(new String[0], address, Path.of("")))) {
            var client = call(sources.type(caller + ".EchoClient"), "of", app.client("echo"));
            for (var kind : Kind.values()) {
                var values = values(kind, caller);
                var all = all(kind, caller);
                var name = kind.label();
                assertThat(call(client, "body" + name, all)).isEqualTo(all);
                assertThat(call(client, "path" + name, values.getFirst()))
                        .isEqualTo(values.getFirst());
                assertThat(call(client, "header" + name, values.getLast()))
                        .isEqualTo(values.getLast());
                assertThat(
                                call(
                                        client,
                                        "query" + name,
                                        values.getFirst(),
                                        Optional.empty(),
                                        values))
                        .isEqualTo(values);
            }
        }
    }

    @Test
    void aValueThatItsTypeRefusesIsOneProblem() throws Exception {
        serve(OWN);
        for (var kind : Kind.values()) {
            var url = server.address() + "/" + kind.label().toLowerCase(Locale.ROOT);
            var text = URLEncoder.encode(kind.invalid, UTF_8);
            var json = kind.invalid.matches("\\d+") ? kind.invalid : '"' + kind.invalid + '"';
            var good = new String((byte[]) call(json(kind, OWN), "write", all(kind, OWN)), UTF_8);

            assertRefused(HttpRequest.newBuilder(URI.create(url + "?value=" + text)), "value");
            assertRefused(
                    post(
                            url,
                            good.replaceFirst(
                                    "\"one\":.*?,\"maybe", "\"one\":" + json + ",\"maybe")),
                    "all.one");
            assertRefused(
                    post(url, good.replaceFirst("\"one\":.*?,\"maybe", "\"one\":{},\"maybe")),
                    "all.one");
            assertRefused(
                    post(
                            url,
                            good.replaceFirst(
                                    "\"byKey\":\\{\"(\\\\.|[^\"])*\"",
                                    "\"byKey\":{\"" + kind.invalid + '"')),
                    "all.byKey");
        }
    }

    private static HttpRequest.Builder post(String url, String json) {
        return HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(json));
    }

    private static void assertRefused(HttpRequest.Builder request, String name) throws Exception {
        var response = HTTP.send(request.build(), BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s: %s", response, response.body()).isEqualTo(400);
        assertThat(response.body())
                .containsOnlyOnce("\"name\":")
                .contains("\"name\":\"" + name + '"')
                .doesNotContain("secret");
    }

    @Test
    void jsonAndEventsAreTheSameBytes() throws Exception {
        var messages = new LinkedBlockingQueue<String>();
        for (var kind : Kind.values()) {
            assertThat(
                            call(
                                    json(kind, OWN),
                                    "read",
                                    call(json(kind, PLAIN), "write", all(kind, PLAIN))))
                    .isEqualTo(all(kind, OWN));
            server.broker()
                    .subscribe(
                            kind.label().toLowerCase(Locale.ROOT),
                            it ->
                                    messages.add(
                                            it.message().header(Message.KEY).orElseThrow()
                                                    + it.message().text()),
                            SubscriptionOptions.defaults());
            for (var side : List.of(OWN, PLAIN)) {
                var event =
                        sources.record(
                                side + ".Events$" + kind.label() + "Event",
                                values(kind, side).getFirst());
                call(
                        call(sources.type(side + ".EventsTopics"), "publisher", server.broker()),
                        "sent" + kind.label(),
                        event);
            }
            assertThat(messages.take())
                    .startsWith(kind.values.getFirst() + "{")
                    .isEqualTo(messages.take());
        }
    }

    @Test
    void theDocumentsAreTheSameButForTheConstraintsOfResults() throws Exception {
        var results = "\"(exclusiveMinimum|minimum|maxLength)\": \\w+|[\\s,]";
        assertThat(sources.resource("twins/own/Echo.openapi.json").replaceAll(results, ""))
                .isEqualTo(
                        sources.resource("twins/plain/Echo.openapi.json").replaceAll(results, ""));
        assertThat(sources.resource("twins/own/Echo.openapi.json")).contains("\"maxLength\": 300");
        for (var kind : Kind.values()) {
            assertThat(
                            sources.resource("twins/own/%s.table.json".formatted(kind.label()))
                                    .replace(OWN, PLAIN))
                    .isEqualTo(
                            sources.resource("twins/plain/%s.table.json".formatted(kind.label())));
        }
    }

    @Test
    void anEmptyCellTakesTheDefault() throws Exception {
        var row =
                Sources.compile(
                        isEclipse,
                        Map.of(
                                "cells.Row",
"""
@JsonRecord public record Row(
@Default("7") @Min(1) int count, @Default("B") Size size, @Default("x") String note, int id) {
public enum Size { A, B }
}
"""));
        var json = row.type("cells.RowJson");

        assertThat(call(json, "readTexts", Map.of("count", "", "size", " ", "note", "", "id", "1")))
                .hasToString("Row[count=7, size=B, note=, id=1]");
        assertThatThrownBy(() -> call(json, "readTexts", Map.of("count", "0", "id", "")))
                .hasMessageContainingAll("row.count", "row.id");
    }

    /** Each method returns its last argument. */
    private void serve(String side) throws Exception {
        Class<?>[] contract = {sources.type(side + ".Echo")};
        var echo =
                Proxy.newProxyInstance(
                        sources.loader(),
                        contract,
                        (_, _, arguments) -> arguments[arguments.length - 1]);
        server.serve((Routes) call(sources.type(side + ".EchoRoutes"), "of", echo)).start();
    }

    private Class<?> json(Kind kind, String side) throws ClassNotFoundException {
        return sources.type(side + "." + kind.label() + "AllJson");
    }

    private Object all(Kind kind, String side) throws ReflectiveOperationException {
        var values = values(kind, side);
        return sources.record(
                side + ".Echo$" + kind.label() + "All",
                values.getFirst(),
                Optional.of(values.getLast()),
                values,
                Map.of(values.getFirst(), values.getLast()));
    }

    private static List<Object> values(Kind kind, String side) {
        return side.equals(OWN) ? kind.values.stream().map(kind.wrap).toList() : kind.values;
    }
}
