package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.fault.Fault;

import java.util.List;
import java.util.Optional;

/**
 * The answer of a node, as {@link OwnAnswers} has written it. Its content is {@link Untrusted}.
 *
 * @param peer where it was asked; empty for this node
 */
record Answer(Optional<Peer> peer, Json json) implements Reply {

    /** The id that the node gives itself: an address in the registry may relay to any node. */
    String node() {
        return Untrusted.name(json, "node");
    }

    String instance() {
        return Untrusted.name(json, "instance");
    }

    String ticket() {
        return Untrusted.name(json, "ticket");
    }

    /** The names of its services. */
    List<String> services() {
        return Untrusted.list(json, "services").stream()
                .map(service -> Untrusted.name(service, "name"))
                .distinct()
                .toList();
    }

    /** The version of one of its services; often empty. */
    String version(String service) {
        return Untrusted.list(json, "services").stream()
                .filter(each -> Untrusted.name(each, "name").equals(service))
                .map(each -> Untrusted.name(each, "version"))
                .findFirst()
                .orElse("");
    }

    /** The part that depends on the question. */
    Json content() {
        return json.at("content");
    }

    /** The fault with which the node has refused or failed the question. */
    Optional<Fault> fault() {
        if (!json.has("fault")) {
            return Optional.empty();
        }
        var fault = json.at("fault");
        long status = Untrusted.number(fault, "status");
        var code = Untrusted.name(fault, "code");
        var detail = Untrusted.text(fault, "detail");
        return Optional.of(
                status >= 400 && status <= 599 && code.matches("[a-z][a-z.-]*")
                        ? new Fault((int) status, code, detail)
                        : new Fault(502, "console.no-answer", detail));
    }
}
