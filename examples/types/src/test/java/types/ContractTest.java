package types;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Builds requests from the OpenAPI documents, and validates the responses against them. */
class ContractTest {

    private static final long SEED = 20261122;
    private static final int REQUESTS = 20;

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    @AutoClose private static Application server;

    @BeforeAll
    static void start() {
        server = Types.start();
    }

    static Stream<Documented> operations() {
        return Document.all().stream()
                .flatMap(document ->
                        document.operations().stream().map(each -> new Documented(document, each)));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void eachOperationRespondsAsDocumented(Documented each) throws Exception {
        var operation = each.operation();
        var requests = each.requests();
        for (int i = 0; i < REQUESTS; i++) {
            var request = requests.of(operation);
            var response = HTTP.send(request, BodyHandlers.ofByteArray());
            var description = request + " " + new String(response.body());

            assertThat(
                            operation.succeedsWith(response.statusCode())
                                    || operation.id().equals("fail"))
                    .as(response.statusCode() + " " + description)
                    .isTrue();
            if (operation.respondsWithJson()) {
                assertThat(each.document().problems(operation.responseSchema(), response.body()))
                        .as(description)
                        .isEmpty();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("operations")
    void aMissingValueIsNamed(Documented each) throws IOException, InterruptedException {
        for (var name : each.operation().requiredNames(each.document())) {
            var request = each.requests().without(name, each.operation());
            var response = HTTP.send(request, BodyHandlers.ofString());

            assertThat(response.statusCode()).as(request + " " + response.body()).isEqualTo(400);
            assertThat(response.body()).contains("\"" + name + "\"");
        }
    }

    /** An operation in its document. */
    record Documented(Document document, Operation operation) {

        DocumentedRequest requests() {
            var values = new SchemaValues(document, new SplittableRandom(SEED));
            return new DocumentedRequest(server.address(), document, values);
        }

        @Override
        public String toString() {
            return operation.id() + " of " + document;
        }
    }
}
