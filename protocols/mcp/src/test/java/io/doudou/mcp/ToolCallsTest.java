package io.doudou.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.testkit.Eventually;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a model sees of methods, and what methods get from a model. */
@Timeout(300)
class ToolCallsTest {

    private static Application application;
    private static Agent agent;

    @BeforeAll
    static void start() {
        application =
                Agent.application("GDD_HTTP_BODY_BYTES_MAX=4096")
                        .serve(MemoryWorkshop.routes())
                        .serve(LedgerRoutes.of(new Ledger.Fixed()))
                        .start();
        agent = Agent.of(application);
    }

    @AfterAll
    static void stop() {
        application.close();
    }

    @Test
    void onlyMarkedMethodsAreTools() {
        assertThat(agent.names())
                .contains("getPart", "shelf")
                .doesNotContain("lockedShelf")
                .isSorted();
        assertThat(agent.attempt("lockedShelf", "{}").body()).contains("-32602", "Unknown tool");
        assertThat(agent.error("shelf", "{'name':'locked'}")).doesNotContain("no tool");
    }

    @Test
    void aToolIsDescribedByItsDocCommentAndItsTypes() {
        var tool = tool("getPart");

        assertThat(tool.at("description").text())
                .isEqualTo(
                        "Finds a part.\nReturns: the part\nError part.unknown: when there is none");
        assertThat(tool.at("inputSchema"))
                .isEqualTo(
                        Agent.json(
                                """
                                {'type':'object','required':['id'],'additionalProperties':false,'properties':{'id':
                                {'type':['integer','string'],'minimum':1,'description':'its number','pattern':'^-?(0|[1-9][0-9]*)$'}}}
                                """));
        assertThat(tool.at("outputSchema", "properties", "name", "description").text())
                .startsWith("as in the catalog");
        assertThat(
                        tool("copyTree")
                                .at(
                                        "inputSchema",
                                        "$defs",
                                        "Tree",
                                        "properties",
                                        "children",
                                        "items"))
                .isEqualTo(Agent.json("{'$ref':'#/$defs/Tree'}"));
        assertThat(agent.list().body()).doesNotContain("#/components", "discriminator");
    }

    @ParameterizedTest
    @CsvSource({
        "getPart, true, true, false",
        "addPart, false, false, true",
        "copyTree, false, true, true"
    })
    void hintsFollowTheVerb(
            String name, boolean readOnly, boolean idempotent, boolean destructive) {
        assertThat(tool(name).at("annotations"))
                .isEqualTo(
                        Json.object()
                                .put("readOnlyHint", readOnly)
                                .put("idempotentHint", idempotent)
                                .put("destructiveHint", destructive));
    }

    private static Json tool(String name) {
        return agent.tools().stream()
                .filter(tool -> tool.at("name").text().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aResultIsBothStructuredAndText() {
        var part = "{'id':7,'name':'bolt','price':0.25,'tags':[]}";

        assertThat(agent.call("getPart", "{'id':7}").at("structuredContent"))
                .isEqualTo(Agent.json(part));
        assertThat(Agent.parse(agent.text("getPart", "{'id':7}"))).isEqualTo(Agent.json(part));
        assertThat(agent.call("addPart", "{'part':" + part + "}").toString())
                .contains("Location: /parts/7");
    }

    @Test
    void textStaysTextInPathQueryAndForm() {
        var text = "a/b?c=d&e+f %2F {name} \u00e9";

        assertThat(agent.text("shelf", "{'name':'" + text + "'}")).isEqualTo(text);
        assertThat(agent.text("note", "{'text':'" + text + "'}")).isEqualTo(text + " of null");
        assertThat(
                        agent.call("search", "{'words':['" + text + "',''],'owner':null}")
                                .at("structuredContent"))
                .isEqualTo(Agent.json("{'result':['" + text + "','','10 null']}"));
    }

    @Test
    void headersComeFromTheRequestAndNotFromTheModel() {
        assertThat(agent.with("X-Tenant", "north").text("note", "{'text':'hi'}"))
                .isEqualTo("hi of north");
        assertThat(agent.error("note", "{'text':'hi','X-Tenant':'south'}"))
                .contains("X-Tenant is not known");
    }

    @Test
    void absentAndNullStayApart() {
        assertThat(agent.text("editPart", "{'id':1,'edit':{}}")).isEqualTo("kept");
        assertThat(agent.text("editPart", "{'id':1,'edit':{'note':null}}")).isEqualTo("null");
    }

    @Test
    void numbersThatJavaScriptWouldRoundAreStrings() {
        var part =
                "{'id':'9007199254740993','name':'nut','price':'0.12345678901234567890','tags':[]}";

        assertThat(agent.call("addPart", "{'part':" + part + "}").at("structuredContent"))
                .isEqualTo(Agent.json(part));
        assertThat(agent.text("getPart", "{'id':9007199254740991}")).contains(":9007199254740991,");
    }

    @Test
    void aWholeNumberMayBeWrittenAsAFraction() {
        assertThat(agent.text("search", "{'max':5.0}")).contains("5 null");
        assertThat(agent.text("getPart", "{'id':1e2}")).contains(":100,");
    }

    @Test
    void onlyArgumentsHaveConstraints() {
        var tool = tool("postEntry");
        var limits = new String[] {"\"maximum\"", "\"multipleOf\"", "\"format\""};

        assertThat(tool.at("inputSchema").compact()).contains(limits);
        assertThat(tool.at("outputSchema").compact()).doesNotContain(limits);
        assertThat(agent.text("postEntry", "{}")).contains("\"9223372036854775807\"");
    }

    @Test
    void sealedAndRecursiveTypesArriveWhole() {
        var figures = "[{'type':'Circle','radius':1},{'type':'Square','side':2}]";
        var tree = "{'name':'a','children':[{'name':'b','children':[]}]}";

        assertThat(
                        agent.call("copyFigures", "{'figures':" + figures + "}")
                                .at("structuredContent", "result"))
                .isEqualTo(Agent.json(figures));
        assertThat(agent.call("copyTree", "{'tree':" + tree + "}").at("structuredContent"))
                .isEqualTo(Agent.json(tree));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    getPart     | {}                                  | id is required
                    getPart     | {'id':0}                            | id must be at least 1
                    getPart     | {'id':1.5}                          | id must be
                    getPart     | {'id':9007199254740992}             | send it as a string
                    getPart     | {'id':1e999999999999}               | send it as a string
                    getPart     | {'id':'99999999999999999999'}       | id must be
                    getPart     | {'id':'1,2'}                        | id must be a number
                    getPart     | {'id':[1]}                          | id must have the type integer
                    getPart     | {'id':1,'colour':'red'}             | colour is not known; the names here are [id]
                    search      | {'max':null}                        | max must not be null
                    search      | {'owner':''}                        | owner must not be empty
                    search      | {'words':['a',null]}                | words[1] must not be null
                    search      | {'max':1.5}                         | max must be a whole number
                    getPart     | {'id':'1.5'}                        | id must be a whole number
                    shelf       | {'name':'\\ud800'}                  | name must be a valid Unicode string
                    removeEntries | {'tags':[]}                       | tags must not be empty
                    shelf       | {'name':''}                         | name must not be empty
                    shelf       | {'name':true}                       | name must have the type string
                    editPart    | {'id':1,'edit':{'nmae':'x'}}        | edit.nmae is not known
                    editPart    | {'id':1,'edit':{'name':null}}       | edit.name must not be null
                    copyTree    | {'tree':{'name':'','children':null}} | tree.children must not be null
                    copyFigures | {'figures':[{'type':'Square','side':1,'radius':1}]} | figures[0].radius is not known
                    addPart     | {'part':{'id':1,'name':' ','price':1,'tags':[]}} | part.name must not be blank
                    """)
    void wrongArgumentsAreExplainedToTheModel(String tool, String arguments, String explanation) {
        assertThat(agent.error(tool, arguments)).contains(explanation);
    }

    @Test
    void aFaultIsAResultWithItsCodeAndAttributes() {
        assertThat(agent.error("getPart", "{'id':404}"))
                .startsWith(
                        "Error 404 part.unknown: There is no part 404.\n"
                                + "nearest: 403\n"
                                + "Request id: ");
        assertThat(agent.error("getPart", "{'id':403}")).contains("part.reserved");
    }

    @Test
    void anUnexpectedExceptionRevealsNothing() {
        assertThat(agent.error("getPart", "{'id':500}"))
                .contains("500 internal", "Request id")
                .doesNotContain("swordfish", "IllegalState");
    }

    @Test
    void aStreamIsCollectedWithinTheSizeLimit() {
        assertThat(agent.text("count", "{'from':1,'to':3}")).isEqualTo("{\"result\":[1,2,3]}");
        assertThat(agent.error("count", "{'from':10,'to':20}")).contains("409 number.unlucky");
        assertThat(agent.error("count", "{'from':14,'to':2000000000}"))
                .contains("more than 4096 bytes");
    }

    @Test
    void aStreamThatFailsAfterProgressEndsWithItsFault() {
        var events =
                agent.post(
                                """
                                {'jsonrpc':'2.0','id':1,'method':'tools/call',
                                 'params':{'name':'count','arguments':{'from':12,'to':14},'_meta':{'progressToken':5}}}
                                """)
                        .body()
                        .lines()
                        .filter(line -> line.startsWith("data: "))
                        .toList();

        assertThat(events).hasSize(2);
        assertThat(events.getFirst()).contains("\"progressToken\":5,\"progress\":1");
        assertThat(events.getLast()).contains("number.unlucky", "\"isError\":true");
    }

    @Test
    void aFileIsAnEmbeddedResourceWithinTheSizeLimit() {
        assertThat(agent.call("catalog", "{'lines':1}").at("content"))
                .isEqualTo(
                        Agent.json(
                                "[{'type':'resource','resource':{'uri':'download:///all%20parts.csv','mimeType':'text/csv','text':'1,bolt\\n"
                                    + "'}}]"));
        assertThat(agent.error("catalog", "{'lines':1000}")).contains("more than 4096 bytes");
    }

    /** On a busy machine, the deadline may pass before the message has been read. */
    @Test
    void aCallEndsAtItsDeadlineWithAResult() {
        Eventually.eventually(() ->
                agent.with("X-Request-Timeout", "200")
                        .attempt("hang", "{}")
                        .body()
                        .matches(".*\"id\":7,\"result\".*Error 504 .*\"isError\":true.*"));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {"{}", "{'progressToken':1}"})
    void aSilentStreamEndsAtItsDeadlineWithAResult(String meta) {
        var message =
                "{'jsonrpc':'2.0','id':7,'method':'tools/call','params':{'name':'listen','_meta':"
                        + meta
                        + "}}";
        var hurried = agent.with("X-Request-Timeout", "200");

        Eventually.eventually(() ->
                hurried.post(message).body().matches("(?s).*\"id\":7,\"result\".*Error 504 .*"));
    }

    @Test
    void aCallContinuesTheTraceOfItsMessage() {
        var trace = "4bf92f3577b34da6a3ce929d0e0e4736";
        var response =
                agent.post(
                        "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'whoami','_meta':{'traceparent':'00-"
                                + trace
                                + "-00f067aa0ba902b7-01'}}}");

        assertThat(response.body()).contains(trace);
    }
}
