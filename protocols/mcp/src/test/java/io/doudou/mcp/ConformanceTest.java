package io.doudou.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The official conformance suite and an official client accept the endpoint. */
@Tag("system")
@Timeout(900)
class ConformanceTest {

    private static final RequiredTool SUITE = new RequiredTool("mcp-conformance", "dev/tools");

    private static final List<String> IN_BOTH =
            List.of(
                    "dns-rebinding-protection",
                    "server-sse-multiple-streams",
                    "tools-list",
                    "tools-call-simple-text",
                    "tools-call-image",
                    "tools-call-audio",
                    "tools-call-embedded-resource",
                    "tools-call-mixed-content",
                    "tools-call-error",
                    "tools-call-with-progress");

    /** The scenarios that need a feature other than tools, as the manual lists them. */
    private static final String EXCLUDED =
            "(completion|elicitation|input-required-result|logging|prompts|resources|tasks)-.*"
                    + "|tools-call-(with-logging|sampling|elicitation)|sep-2164-resource-not-found"
                    + "|server-sse-polling|server-session-lifecycle"
                    + "|json-schema-2020-12|http-custom-header-server-validation";

    private static Application application;

    @TempDir private Path folder;

    @BeforeAll
    static void start() {
        application =
                Agent.application()
                        .serve(SamplesRoutes.of(new Samples.Fixed()))
                        .serve(MemoryWorkshop.routes())
                        .serve(LedgerRoutes.of(new Ledger.Fixed()))
                        .start();
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @Test
    void theRevisionWithAHandshakeConforms() throws Exception {
        var checks = run("2025-11-25");

        assertThat(problems(checks, "server-initialize", "ping").keySet())
                .as("the warning that there is no session")
                .containsExactly("server-sse-multiple-streams-session");
    }

    @Test
    void theStatelessRevisionConforms() throws Exception {
        var checks = run("2026-07-28");

        assertThat(
                        problems(checks, "server-stateless", "http-header-validation", "caching")
                                .keySet())
                .as("the checks that need prompts, resources, sampling, elicitation or logging")
                .containsExactlyInAnyOrder(
                        "sep-2549-prompts-list-caching-hints",
                        "sep-2549-resources-list-caching-hints",
                        "sep-2549-resources-templates-list-caching-hints",
                        "sep-2575-http-server-no-independent-requests-on-stream",
                        "sep-2575-missing-capability-http-400",
                        "sep-2575-server-no-log-without-loglevel",
                        "sep-2575-server-rejects-undeclared-capability");
    }

    @Test
    void theOfficialClientListsAndCallsTools() throws Exception {
        var part = "{'id':'9007199254740993','name':'nut','price':1.5,'tags':['small']}";
        var figures = "[{'type':'Circle','radius':1}]";
        var tree = "{'name':'a','children':[{'name':'b','children':[]}]}";
        var calls =
                "{'addPart':{'part':%s},'copyFigures':{'figures':%s},'copyTree':{'tree':%s}}"
                        .formatted(part, figures, tree);

        var seen = OfficialClient.run(Agent.of(application), calls, folder);

        assertThat(seen.at("names").elements())
                .extracting(Json::text)
                .isEqualTo(Agent.of(application).names());
        assertThat(seen.at("results").elements())
                .extracting(result -> result.at("structuredContent"))
                .containsExactly(
                        Agent.json(part),
                        Agent.json("{'result':" + figures + "}"),
                        Agent.json(tree));
    }

    @Test
    void theOfficialClientAcceptsAResultThatBreaksConstraints() throws Exception {
        var seen = OfficialClient.run(Agent.of(application), "{'postEntry':{}}", folder);

        assertThat(seen.at("results").elements().getFirst().at("structuredContent"))
                .isEqualTo(
                        Agent.json(
                                """
                                {'number':'9223372036854775807','amount':19.99,'author':'unknown',
                                 'until':'+999999999-12-31','payment':{'type':'Card'}}
                                """));
    }

    /** Runs all scenarios in one process; returns the checks by the name of their folder. */
    private Map<String, List<Json>> run(String revision) throws IOException, InterruptedException {
        var results = folder.resolve("results");
        var output =
                OfficialClient.output(
                        folder,
                        SUITE.require().toString(),
                        "server",
                        "--url",
                        Agent.of(application).url(),
                        "--requirements",
                        revision,
                        "--timeout",
                        "300000",
                        "--output-dir",
                        results.toString());
        assertThat(results).as(output).isDirectory();
        var checks = new TreeMap<String, List<Json>>();
        try (var files = Files.find(results, 3, (file, _) -> file.endsWith("checks.json"))) {
            for (var file : files.toList()) {
                var scenario =
                        file.getParent()
                                .getFileName()
                                .toString()
                                .replaceAll("^server-|-\\d{4}-\\d\\d-\\d\\dT.*", "");
                checks.put(scenario, Agent.parse(Files.readString(file)).elements());
            }
        }
        return checks;
    }

    /** The messages of the checks that have failed or warned, by their ids. */
    private static Map<String, String> problems(Map<String, List<Json>> checks, String... more) {
        var problems = new TreeMap<String, String>();
        var scenarios = Stream.concat(IN_BOTH.stream(), Stream.of(more)).toList();
        assertThat(checks.keySet())
                .filteredOn(scenario -> !scenario.matches(EXCLUDED))
                .containsExactlyInAnyOrderElementsOf(scenarios);
        for (var scenario : scenarios) {
            assertThat(checks.get(scenario)).as(scenario).isNotEmpty();
            for (var check : checks.get(scenario)) {
                if (check.at("status").text().matches("FAILURE|WARNING")) {
                    problems.put(check.at("id").text(), check.at("errorMessage").text());
                }
            }
        }
        return problems;
    }
}
