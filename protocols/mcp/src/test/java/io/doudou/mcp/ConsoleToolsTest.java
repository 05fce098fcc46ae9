package io.doudou.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.call.login.ConsoleToken;
import io.doudou.http.FieldList;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.testkit.Eventually;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** A coding agent finds out why a request failed. */
@Timeout(300)
class ConsoleToolsTest {

    private static final String MANAGED = "GDD_MANAGE_ENABLE=true";
    private static final String CONSOLE = "GDD_MCP_CONSOLE=true";

    private static Application application;
    private static Agent agent;
    private static String requestId;

    @BeforeAll
    static void failOnce() {
        application =
                Agent.application(MANAGED, CONSOLE).serve(MemoryWorkshop.routes().named("shop"));
        application.filter((request, next) -> {
            System.getLogger("shop.Stock")
                    .log(
                            System.Logger.Level.INFO,
                            "looking at " + request.path() + "\ncause: forged");
            return next.handle(request);
        });
        agent = Agent.of(application.start()).with(ConsoleToken.HEADER, ConsoleToken.ofUser());
        requestId =
                agent.attempt("getPart", "{'id':500}")
                        .headers()
                        .firstValue("X-Request-ID")
                        .orElseThrow();
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @Test
    void aRequestIdLeadsToTheCauseAndTheLogLines() {
        var trace = awaitText("console_trace", "{'id':'" + requestId + "'}", "FAILED");

        assertThat(trace)
                .contains(
                        "\nshop: GET /parts/{id}", "IllegalStateException", "looking at /parts/500")
                .hasSizeLessThan(3000);
        assertThat(trace.lines().filter(line -> line.startsWith("cause: "))).hasSize(1);
        assertThat(agent.error("console_trace", "{'id':'0123'}")).contains("console.unknown");
    }

    @Test
    void theMapTheFailuresAndTheLogsAreShortTexts() {
        awaitText("console_map", "{}", "service:shop health=up");
        assertThat(awaitText("console_traces", "{'kind':'failed'}", "FAILED status=500"))
                .hasLineCount(1);
        awaitText("console_logs", "{'route':'/parts'}", "shop.Stock: looking at /parts/500");
        assertThat(agent.tools())
                .filteredOn(tool -> tool.at("name").text().startsWith("console_"))
                .hasSize(4)
                .allMatch(tool -> tool.at("annotations", "readOnlyHint").isTrue());
    }

    /** On a busy machine, the console may give up on a node and say so. */
    private static String awaitText(String tool, String arguments, String part) {
        var found = new AtomicReference<String>("");
        Eventually.eventually(() -> {
            found.set(
                    agent.call(tool, arguments)
                            .at("content")
                            .elements()
                            .getFirst()
                            .at("text")
                            .text());
            return found.get().contains(part) && !found.get().contains("missing node");
        });
        return found.get();
    }

    @Test
    void otherMachinesGetNothing() {
        var headers = FieldList.of("Host", "localhost");
        var remote =
                new Request(
                        "POST",
                        "/mcp",
                        "",
                        Map.of(),
                        headers,
                        Response.NO_BODY,
                        "10.0.0.7",
                        "http");

        assertThat(ConsoleTools.isLocal(remote)).isFalse();
        assertThat(agent.with("X-Forwarded-For", "10.0.0.7").error("console_traces", "{}"))
                .contains("console.no-login");
    }

    @Test
    void theLoginOfTheManagementPagesApplies() {
        try (var guarded =
                Agent.application(
                                MANAGED,
                                CONSOLE,
                                "GDD_MANAGE_USER=ann",
                                "GDD_MANAGE_PASS=a-long-password")
                        .start()) {
            var login =
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString("ann:a-long-password".getBytes(UTF_8));

            assertThat(Agent.of(guarded).attempt("console_traces", "{}").statusCode())
                    .isEqualTo(401);
            assertThat(Agent.of(guarded).with("Authorization", login).text("console_traces", "{}"))
                    .isNotEmpty();
        }
    }

    @Test
    void withoutTheConsoleTheStartFails() {
        try (var bare = Agent.application(CONSOLE)) {
            assertThatThrownBy(bare::start).hasMessageContaining("set GDD_MANAGE_ENABLE=true");
        }
    }
}
