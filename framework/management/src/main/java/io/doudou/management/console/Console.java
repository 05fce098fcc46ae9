package io.doudou.management.console;

import io.doudou.api.Internal;
import io.doudou.codec.Scalar;
import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;
import io.doudou.http.Input;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Surface;
import io.doudou.management.console.Question.Kind;
import io.doudou.time.Ticker;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * The handlers of the console's HTTP API. Each asks the nodes, joins their answers, and names those
 * that are missing. All but {@link #peer} must be behind the login of the management pages.
 * Thread-safe.
 */
@Internal
public final class Console {

    private static final int LEVEL_SECONDS_DEFAULT = 600;

    /** The most dead letters that one request names. */
    private static final int IDS_MAX = 100;

    private final ConsoleAccess access;
    private final OwnAnswers own;
    private final Peers peers;
    private final PeerEndpoint endpoint;
    private final Ticker ticker;

    public Console(
            Surface.Mounted application, ConsoleSettings settings, OwnPages pages, Ticker ticker) {
        var seal = Seal.of(settings);
        var tickets = new Tickets(ticker);
        this.access = new ConsoleAccess(settings);
        this.own = new OwnAnswers(application, settings, pages, tickets, ticker);
        this.peers = new Peers(application, settings, seal, own, ticker);
        this.endpoint = new PeerEndpoint(settings, seal, own, tickets, ticker);
        this.ticker = ticker;
    }

    /** Answers another node, which it authenticates itself. */
    public Response peer(Request request) {
        return endpoint.handle(request);
    }

    /** The services, what they use, and the traffic between them. */
    public Response map(Request request) throws InterruptedException {
        var all = peers.askAll(question(Kind.MAP, Json.object(), request));
        return page(SystemMap.of(all), all, request);
    }

    /** The nodes, methods, jobs and queues of one service. */
    public Response service(Request request) throws InterruptedException {
        var name = required(request, "name");
        var all = peers.askAll(question(Kind.SERVICE, Json.object().put("service", name), request));
        var view = new ServiceView(name, all);
        if (!view.isKnown()) {
            throw unknown("No node offers or calls this service.", all);
        }
        return page(view.json(), all, request);
    }

    /** The last hour of a service, with the starts and ends of its nodes. */
    public Response history(Request request) throws InterruptedException {
        var name = required(request, "service");
        // Not a kind of its own, which would make older nodes refuse.
        var arguments = Json.object().put("service", name).put("history", true);
        var all = peers.askAll(question(Kind.SERVICE, arguments, request));
        return page(HistoryView.of(name, all, ticker.now()), all, request);
    }

    /** The OpenAPI document of a service, from the first of its nodes that has one. */
    public Response document(Request request) throws InterruptedException {
        var name = required(request, "service");
        var question = question(Kind.DOCUMENT, Json.object().put("service", name), request);
        var nodes = nodesOf(name, request);
        var fault = Peers.noAnswer(name, nodes);
        for (var node : nodes.answers().stream().limit(3).toList()) {
            try {
                var document = peers.askOne(node, question).copy();
                var server = Json.object().put("url", server(node, request));
                return PeerEndpoint.response(200, document.put("servers", List.of(server)));
            } catch (Fault failure) {
                fault = failure;
            }
        }
        throw fault;
    }

    /** Only a base URL is taken from a node: the documentation page sends requests there. */
    private static String server(Answer node, Request request) {
        var address = Untrusted.name(node.json(), "address");
        return Peer.id(address).isPresent() ? address : request.link("/");
    }

    /** The settings of all nodes, or of those of one service. */
    public Response settings(Request request) throws InterruptedException {
        var input = Input.of(request);
        var service = text(input, "service");
        input.throwIfInvalid();
        var question = question(Kind.SETTINGS, Json.object(), request);
        // Others may reach this node and not its peers, whose settings it must not hand out.
        var all = peers.askAll(question, _ -> question.isTrusted());
        var chosen = service.isEmpty() ? all : all.of(service);
        return page(SettingsView.of(chosen), chosen, request);
    }

    /** The contracts of all nodes, and how each uses them, for {@code doudou svc can-deploy}. */
    public Response contracts(Request request) throws InterruptedException {
        access.requireTrusted(request);
        var program = Json.object().put("main", required(request, "main"));
        var all = peers.askAll(question(Kind.CONTRACTS, program, request));
        return page(ContractView.of(all), all, request);
    }

    /** The recent, slow or failed traces that meet the conditions. */
    public Response traces(Request request) throws InterruptedException {
        access.requireTrusted(request);
        var search = TraceList.search(Input.of(request), ticker.now());
        var all = peers.askAll(question(Kind.TRACES, search, request));
        return page(TraceList.of(all, search), all, request);
    }

    /** One trace, by its id or by that of its request. */
    public Response trace(Request request) throws InterruptedException {
        access.requireTrusted(request);
        var id = required(request, "id");
        var all = peers.askAll(question(Kind.TRACE, Json.object().put("id", id), request));
        var traceId = Waterfall.traceOf(id, all).orElse(id);
        var others = Waterfall.others(traceId, all);
        if (!traceId.equals(id)) {
            // Not every part of a trace knows the id of the request.
            all =
                    peers.askAgain(
                            all, question(Kind.TRACE, Json.object().put("id", traceId), request));
        }
        var waterfall = new Waterfall(traceId, all);
        if (waterfall.isEmpty()) {
            throw unknown(
                    "No node has a span of this trace or request. Nodes keep spans in memory until"
                            + " newer ones displace them, and those of a stopped node are gone.",
                    all);
        }
        return page(waterfall.json().copy().putIfNotEmpty("others", others), all, request);
    }

    /** Changes a log level on all nodes of a service, for a while. */
    public Response changeLogLevel(Request request) throws InterruptedException {
        access.requireTrusted(request);
        var service = required(request, "service");
        var input = Input.of(request);
        var level = text(input, "level").toLowerCase(Locale.ROOT);
        int seconds =
                Objects.requireNonNullElse(
                        input.query("seconds").optional(Scalar.INT), LEVEL_SECONDS_DEFAULT);
        input.check(
                "seconds",
                seconds >= 1 && seconds <= TemporaryLevels.SECONDS_MAX,
                "must be 1 to " + TemporaryLevels.SECONDS_MAX);
        var change = Json.object().put("level", level).put("seconds", seconds);
        change.put("logger", text(input, "logger"));
        input.throwIfInvalid();
        var all =
                peers.askAgain(
                        nodesOf(service, request), question(Kind.LOG_LEVEL, change, request));
        var changed = all.answers().stream().filter(each -> each.fault().isEmpty()).toList();
        var fault = all.answers().stream().flatMap(each -> each.fault().stream()).findFirst();
        if (changed.isEmpty() && fault.isPresent()) {
            throw fault.get();
        }
        var json =
                Json.object()
                        .put("changed", Json.texts(changed.stream().map(Answer::node).toList()));
        json.putIfNotEmpty(
                "until", level.isEmpty() ? "" : ticker.now().plusSeconds(seconds).toString());
        return page(json, all, request);
    }

    /** The dead letters of a queue on one node. */
    public Response deadLetters(Request request) throws InterruptedException {
        var letters = new ArrayList<Json>();
        for (var letter : Untrusted.list(askNode(Kind.DEAD_LETTERS, request), "deadLetters")) {
            var copy =
                    Untrusted.copy(
                            letter, "id", "topic", "time", "key", "bytes", "reason", "text",
                            "base64");
            if (letter.has("headers")) {
                var headers = letter.at("headers");
                copy.put(
                        "headers",
                        Untrusted.copy(headers, headers.members().keySet().toArray(String[]::new)));
            }
            letters.add(copy);
        }
        return PeerEndpoint.response(200, Json.object().put("deadLetters", letters));
    }

    /** Starts to replay dead letters on one node. */
    public Response replay(Request request) throws InterruptedException {
        return progress(askNode(Kind.REPLAY, request));
    }

    /** How far the last replay of a queue on one node is. */
    public Response progress(Request request) throws InterruptedException {
        return progress(askNode(Kind.PROGRESS, request));
    }

    private static Response progress(Json json) {
        var copy =
                Untrusted.copy(json, "done", "seen", "removed", "failed", "firstFailure", "error");
        var notFound = Untrusted.list(json, "missing").stream().map(Json::text).toList();
        return PeerEndpoint.response(200, copy.putIfNotEmpty("notFound", Json.texts(notFound)));
    }

    /** The threads of one node. */
    public Response threads(Request request) throws InterruptedException {
        var dump = askNodeOrSelf(Kind.THREADS, request);
        var groups =
                Untrusted.copyEach(dump, "groups", "count", "state", "virtual", "names", "stack");
        return PeerEndpoint.response(200, Untrusted.copy(dump, "threads").put("groups", groups));
    }

    /** Records a short profile of one node. */
    public Response profile(Request request) throws InterruptedException {
        var profile = askNodeOrSelf(Kind.PROFILE, request);
        var json =
                Untrusted.copy(profile, "seconds", "samples")
                        .put(
                                "methods",
                                Untrusted.copyEach(
                                        profile, "methods", "method", "samples", "stack"));
        return PeerEndpoint.response(200, json.putIfNotEmpty("jfr", profile.at("jfr").text()));
    }

    private Json askNodeOrSelf(Kind kind, Request request) throws InterruptedException {
        access.requireTrusted(request);
        if (!text(Input.of(request), "node").isEmpty()) {
            return askNode(kind, request);
        }
        var self = peers.askAll(question(Kind.ABOUT, Json.object(), request), _ -> false);
        return peers.askOne(self.answers().getFirst(), question(kind, Json.object(), request));
    }

    /** Passes the query to the node that it names. */
    private Json askNode(Kind kind, Request request) throws InterruptedException {
        access.requireTrusted(request);
        var id = required(request, "node");
        var input = Input.of(request);
        input.check(
                "id",
                input.query("id").list(Scalar.STRING).size() <= IDS_MAX,
                "must be at most " + IDS_MAX + " ids");
        input.throwIfInvalid();
        var about = question(Kind.ABOUT, Json.object(), request);
        var found = peers.askAll(about, peer -> peer.id().equals(id));
        if (named(id, found).isEmpty() && found.missing().isEmpty()) {
            // The registry may know it by another address than its own.
            found = peers.askAll(about);
        }
        var node = named(id, found);
        if (node.isEmpty()) {
            throw found.missing().stream().anyMatch(each -> each.peer().id().equals(id))
                    ? Peers.noAnswer(id, found)
                    : unknown("There is no such node.", found);
        }
        var query = Json.object().put("query", request.query());
        return peers.askOne(node.get(), question(kind, query, request));
    }

    private static Optional<Answer> named(String id, Gathered nodes) {
        return nodes.answers().stream().filter(each -> each.node().equals(id)).findFirst();
    }

    /** The nodes that say that they have a service, and those listed for it that do not answer. */
    private Gathered nodesOf(String service, Request request) throws InterruptedException {
        var about = question(Kind.ABOUT, Json.object(), request);
        var nodes = peers.askAll(about, peer -> peer.services().contains(service)).of(service);
        if (nodes.missing().isEmpty()
                && nodes.answers().stream().noneMatch(it -> it.peer().isPresent())) {
            // No registry lists the name of a program that only receives events or runs jobs.
            nodes = peers.askAll(about).of(service);
        }
        if (nodes.isEmpty()) {
            throw unknown("No node offers this service.", nodes);
        }
        return nodes;
    }

    private Question question(Kind kind, Json arguments, Request request) {
        ConsoleAccess.requireSameOrigin(request);
        return new Question(kind, arguments, access.isTrusted(request));
    }

    private Response page(Json content, Gathered all, Request request) {
        var json = Json.object().put("at", ticker.now().toString()).put("answeredBy", own.node());
        var missing = new ArrayList<>(all.missing().stream().map(Missing::json).toList());
        long answered = 0;
        for (var answer : all.answers()) {
            answer.fault().ifPresent(fault -> missing.add(failed(answer, fault)));
            answered += answer.fault().isEmpty() ? 1 : 0;
        }
        json.put("answered", answered).put("missing", missing);
        json.putIfNotEmpty("registryProblem", all.registryProblem());
        json.putIfNotEmpty(
                "restricted", access.isTrusted(request) ? "" : ConsoleAccess.LOGIN_NEEDED);
        return PeerEndpoint.response(200, json.putAll(content));
    }

    private static Json failed(Answer answer, Fault fault) {
        return Json.object()
                .put("node", answer.node())
                .put("services", Json.texts(answer.services()))
                .put("reason", Missing.Reason.REFUSES.word())
                .put("message", fault.detail());
    }

    private static Fault unknown(String what, Gathered all) {
        return new Fault(
                404,
                "console.unknown",
                (what + all.excuses() + " " + all.registryProblem()).strip());
    }

    private static String required(Request request, String name) {
        var input = Input.of(request);
        var value = text(input, name);
        input.check(name, !value.isEmpty(), "is required");
        input.throwIfInvalid();
        return value;
    }

    /** A query parameter; empty if there is none. */
    static String text(Input input, String name) {
        var value = Objects.requireNonNullElse(input.query(name).optional(Scalar.STRING), "");
        input.check(
                name,
                value.length() <= Untrusted.NAME_CHARS_MAX,
                "must have at most " + Untrusted.NAME_CHARS_MAX + " characters");
        return value;
    }
}
