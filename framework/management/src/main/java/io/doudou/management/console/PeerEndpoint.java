package io.doudou.management.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.call.limit.GuessLimit;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.time.Ticker;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Answers the questions of other nodes. A message is a JSON object with {@code sealed} if the nodes
 * have a login, else with {@code plain}; a refusal has {@code refused} and the node's instance.
 * Thread-safe.
 */
final class PeerEndpoint {

    /** Below the root path. */
    static final String PATH = "/go-doudou/peer";

    /** The parser of all messages between nodes; the deepest ones hold OpenAPI documents. */
    static final TreeParser PARSER = TreeParser.strict(128);

    private static final int QUESTION_BYTES_MAX = 64 << 10;

    private final OwnAnswers answers;
    private final Tickets tickets;
    private final ConsoleAccess access;
    private final Optional<Seal> seal;
    private final Optional<Seal> otherSeal;
    private final boolean hasLogin;
    private final boolean isKeyGuessable;
    private final GuessLimit guesses;

    PeerEndpoint(
            ConsoleSettings settings,
            Optional<Seal> seal,
            OwnAnswers answers,
            Tickets tickets,
            Ticker ticker) {
        this.answers = answers;
        this.tickets = tickets;
        this.access = new ConsoleAccess(settings);
        this.seal = seal;
        this.otherSeal = Seal.ofOtherPassword(settings);
        this.hasLogin = settings.hasLogin();
        this.isKeyGuessable = settings.key().isBlank();
        this.guesses = new GuessLimit(ticker);
    }

    /** A node that stops waiting cancels its request, which is no failure for the program's log. */
    Response handle(Request request) {
        try {
            return answer(request);
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            return Response.of(503);
        }
    }

    private Response answer(Request request) throws InterruptedException {
        ConsoleAccess.requireSameOrigin(request);
        var message = parse(request.body() instanceof Body.Bytes all ? all.content() : new byte[0]);
        if (!hasLogin) {
            return message.has("plain")
                    ? plain(message.at("plain"), request)
                    : refusal(PeerRefusal.HAS_NO_LOGIN);
        }
        if (!message.has("sealed")) {
            return refusal(seal.isPresent() ? PeerRefusal.HAS_LOGIN : PeerRefusal.HAS_NO_KEY);
        }
        return seal.isPresent()
                ? sealed(seal.get(), message.at("sealed").text(), request)
                : refusal(PeerRefusal.HAS_NO_KEY);
    }

    /** The user must be on the machine of the asking node, and that node on this machine. */
    private Response plain(Json question, Request request) throws InterruptedException {
        var isLocal = access.isTrusted(request);
        return respond(
                Question.read(question).map(asked -> isLocal ? asked : asked.untrusted()),
                answer -> Json.object().put("plain", answer));
    }

    private Response sealed(Seal own, String sealed, Request request) throws InterruptedException {
        var key = otherSeal.filter(other -> other.open(sealed, "").isPresent()).orElse(own);
        var opened = key.open(sealed, "");
        if (isKeyGuessable) {
            guesses.count(request.remoteAddress(), "", opened.isPresent());
        }
        if (opened.isEmpty()) {
            return refusal(PeerRefusal.OTHER_KEY);
        }
        return respond(
                Question.read(parse(opened.get())),
                answer -> Json.object().put("sealed", key.close(bytes(answer), sealed)));
    }

    private Response respond(Optional<Question> known, UnaryOperator<Json> envelope)
            throws InterruptedException {
        if (known.isEmpty()) {
            return refusal(PeerRefusal.UNKNOWN_QUESTION);
        }
        var question = known.get();
        if (question.kind().isPrivate() && !question.isTrusted()) {
            return refusal(PeerRefusal.NOT_LOCAL);
        }
        if (question.kind().isChange() && !tickets.redeem(question.text("ticket"))) {
            return refusal(PeerRefusal.STALE);
        }
        return response(200, envelope.apply(answers.to(question)));
    }

    private Response refusal(PeerRefusal why) {
        return response(
                403, Json.object().put("refused", why.name()).put("instance", tickets.instance()));
    }

    private static Json parse(byte[] message) {
        if (message.length > QUESTION_BYTES_MAX) {
            throw malformed();
        }
        try {
            return PARSER.parse(message);
        } catch (MalformedJsonException noJson) {
            throw malformed();
        }
    }

    private static Fault malformed() {
        return new Fault(400, "body.malformed", "The body is not the question of another node.");
    }

    /** JSON that no cache keeps, and that no page of another origin may load. */
    static Response response(int status, Json body) {
        return Response.of(status, "application/json", bytes(body))
                .with("Cache-Control", "no-store")
                .with("X-Content-Type-Options", "nosniff")
                .with("Cross-Origin-Resource-Policy", "same-origin");
    }

    static byte[] bytes(Json json) {
        return json.compact().getBytes(UTF_8);
    }
}
