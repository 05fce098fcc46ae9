package io.doudou.management.console;

import io.doudou.call.limit.GuessLimit;
import io.doudou.codec.tree.Json;
import io.doudou.http.ClientOptions;
import io.doudou.http.HttpOptions;
import io.doudou.management.console.Missing.Reason;
import io.doudou.management.console.PeerHttp.Received;
import io.doudou.option.Settings;
import io.doudou.plugin.Trust;
import io.doudou.registry.Sighting;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Asks one other node, and explains why it has not answered. Thread-safe. */
final class PeerClient {

    /** A page that all releases have, and that does no work. */
    private static final String OLD_PAGE = "/go-doudou/problem";

    private static final String FOREIGN = "It is not a node of Doudou for Java.";

    private final PeerHttp http;
    private final Optional<Seal> seal;
    private final boolean lacksKey;
    private final int ownPagesPort;
    private final String ownRoot;

    PeerClient(Settings settings, ConsoleSettings console, Optional<Seal> seal) {
        this.http = new PeerHttp(settings, console.token());
        this.seal = seal;
        this.lacksKey = seal.isEmpty() && console.hasLogin();
        this.ownPagesPort = console.pagesPort();
        this.ownRoot = settings.get(HttpOptions.ROUTE_ROOT_PATH);
    }

    /**
     * Blocks until the node has responded, or the thread is interrupted.
     *
     * @param budget the bytes that all responses for one page may still have
     */
    Reply ask(Peer peer, Question question, AtomicLong budget) throws InterruptedException {
        if (peer.isDead()) {
            return new Missing(peer, Reason.DEAD, "It is dead, and its spans are gone.");
        }
        if (!peer.runtime().isEmpty() && !isJava(peer)) {
            return new Missing(peer, Reason.FOREIGN, FOREIGN);
        }
        if (peer.pages().isEmpty()) {
            return new Missing(peer, Reason.FOREIGN, "It is not registered with an HTTP address.");
        }
        if (lacksKey) {
            return new Missing(peer, Reason.REFUSES, PeerRefusal.HAS_NO_KEY.message);
        }
        try {
            return new Attempt(peer, message(question), budget).at(peer.pages().get());
        } catch (PeerHttp.TooLarge large) {
            return new Missing(peer, Reason.INVALID, "Its response is too large.");
        } catch (IOException failure) {
            return new Missing(peer, Reason.UNREACHABLE, unreachable(failure));
        }
    }

    private Json message(Question question) {
        return seal.isPresent()
                ? Json.object()
                        .put("sealed", seal.get().close(PeerEndpoint.bytes(question.json()), ""))
                : Json.object().put("plain", question.json());
    }

    private static boolean isJava(Peer peer) {
        return peer.runtime().startsWith("java");
    }

    /** Without the exception's message, which may quote what some other server has sent. */
    private static String unreachable(IOException failure) {
        if (failure instanceof ConnectException) {
            return "It accepts no connection.";
        }
        var hint = Trust.hint(failure, ClientOptions.TRUST, ClientOptions.OWN_CERTIFICATE);
        return hint.isEmpty()
                ? "The connection ended without a valid response."
                : "TLS has failed" + hint + ".";
    }

    private static boolean isOfThisMachine(String host) throws IOException {
        var address = InetAddress.getByName(host);
        return !address.isLoopbackAddress() && NetworkInterface.getByInetAddress(address) != null;
    }

    /** One question to one node. */
    private final class Attempt {

        private final Peer peer;
        private final Json message;
        private final AtomicLong budget;

        Attempt(Peer peer, Json message, AtomicLong budget) {
            this.peer = peer;
            this.message = message;
            this.budget = budget;
        }

        Reply at(URI base) throws IOException, InterruptedException {
            var response = post(base);
            var json = response.json();
            if (response.status() == 200 && (json.has("sealed") || json.has("plain"))) {
                return answer(json);
            }
            var refusal = PeerRefusal.named(json.at("refused").text());
            if (refusal.isEmpty()) {
                return withoutConsole(base, response.status(), json);
            }
            if (refusal.get() == PeerRefusal.NOT_LOCAL && isOfThisMachine(base.getHost())) {
                // A node of this machine is often registered with its address in the network.
                var local = elsewhere(Peer.at(base, "localhost", base.getPort()));
                var instance = json.at("instance").text();
                if (local.isPresent() && local.get().instance().equals(instance)) {
                    return local.get();
                }
            }
            var isOlder = refusal.get() == PeerRefusal.UNKNOWN_QUESTION;
            return missing(isOlder ? Reason.OLDER : Reason.REFUSES, refusal.get().message);
        }

        private Received post(URI base) throws IOException, InterruptedException {
            return http.post(URI.create(base + PeerEndpoint.PATH), message, budget);
        }

        private Optional<Answer> elsewhere(URI base) throws InterruptedException {
            try {
                return answer(post(base).json()) instanceof Answer answer
                        ? Optional.of(answer)
                        : Optional.empty();
            } catch (IOException notThere) {
                return Optional.empty();
            }
        }

        private Reply answer(Json response) {
            var content = response.at("plain");
            if (seal.isPresent()) {
                var opened =
                        seal.get().open(response.at("sealed").text(), message.at("sealed").text());
                if (opened.isEmpty()) {
                    return missing(Reason.INVALID, "Its response is not sealed with our key.");
                }
                content = new Received(200, opened.get()).json();
            }
            var answer = new Answer(Optional.of(peer), content);
            return answer.instance().isEmpty() || answer.node().isEmpty()
                    ? missing(Reason.INVALID, "Its response is not an answer.")
                    : answer;
        }

        private Reply withoutConsole(URI base, int status, Json body)
                throws IOException, InterruptedException {
            var code = body.at("code").text();
            if (code.equals(GuessLimit.CODE)) {
                return missing(Reason.REFUSES, PeerRefusal.OTHER_KEY.message);
            }
            if (!isJava(peer) && !(code.contains(".") && body.at("status").isNumber())) {
                return status == 502 || status == 503 || status == 504
                        ? missing(Reason.UNREACHABLE, "It responds with status " + status + ".")
                        : missing(Reason.FOREIGN, FOREIGN);
            }
            if (status != 404 && status != 405) {
                return missing(Reason.REFUSES, "It responds with status " + status + ".");
            }
            var likeUs = likeThisNode(base);
            var found = likeUs.equals(base) ? Optional.<Answer>empty() : elsewhere(likeUs);
            if (found.isPresent()) {
                return found.get();
            }
            return http.get(URI.create(base + OLD_PAGE), budget).status() == 404
                    ? missing(Reason.OFF, "Its management pages are off; set GDD_MANAGE_ENABLE.")
                    : missing(Reason.OLDER, "It runs an older release, which has no console.");
        }

        /**
         * Where the pages are if the node is set up like this one. DNS and Kubernetes do not tell
         * the port of the pages, and an address for gRPC has no root path.
         */
        private URI likeThisNode(URI base) {
            var isPortKnown = ownPagesPort == 0 || peer.details().containsKey(Sighting.PAGES_PORT);
            var other = isPortKnown ? base : Peer.at(base, base.getHost(), ownPagesPort);
            return base.getRawPath().isEmpty() && ownRoot.matches("[\\w/.~-]+")
                    ? URI.create(other + ownRoot)
                    : other;
        }

        private Missing missing(Reason reason, String why) {
            return new Missing(peer, reason, why);
        }
    }
}
