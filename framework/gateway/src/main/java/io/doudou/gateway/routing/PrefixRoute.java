package io.doudou.gateway.routing;

import io.doudou.call.HeaderList;
import io.doudou.gateway.forward.Destination;
import io.doudou.gateway.forward.Kind;
import io.doudou.gateway.forward.Mount;
import io.doudou.http.dispatch.ForwardedMark;
import io.doudou.http.dispatch.Target;
import io.doudou.http.text.Percent;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * A prefix with the present nodes of its service. Immutable.
 *
 * @param mount has the path in the address of the nodes, which goes in front of each request's
 */
record PrefixRoute(Prefix prefix, Mount mount, NodeChoice choice, boolean keepsHost) {

    private static final Set<String> IDEMPOTENT = Set.of("GET", "HEAD", "PUT", "DELETE", "OPTIONS");

    /** One request has one path, so only nodes with the base path of the first are used. */
    static PrefixRoute of(Prefix prefix, List<Member> members, RoutingSettings settings) {
        var basePath = members.isEmpty() ? "" : members.getFirst().basePath();
        var usable = members.stream().filter(it -> it.basePath().equals(basePath)).toList();
        return new PrefixRoute(
                prefix,
                new Mount(
                        basePath,
                        !prefix.has(Prefix.Word.VERBATIM),
                        prefix.has(Prefix.Word.STICKY)),
                prefix.has(Prefix.Word.STICKY)
                        ? NodeChoice.of(usable, settings.rules(prefix.service()))
                                .withoutRandomShares()
                        : NodeChoice.of(usable, settings.rules(prefix.service())),
                !settings.isFixed(prefix.service()));
    }

    /**
     * Decides about a request whose path the prefix covers.
     *
     * @throws io.doudou.fault.Fault 400 when the path cannot be decoded
     */
    Routing route(String method, Target target, Kind kind, HeaderList headers, IntSupplier dice) {
        var rest = target.path().substring(prefix.path().length());
        var path = mount.basePath() + (prefix.isKept() ? target.path() : rest);
        // Lenient servers read broken UTF-8 as dots and slashes.
        Percent.decodePath(rest);
        if (ClosedPaths.isClosed(rest)
                || (!path.equals(rest) && ClosedPaths.isClosed(path))
                || method.equals("TRACE")
                || method.equals("CONNECT")) {
            return new Routing.Refused(ForwardedMark.unknownRoute(), "");
        }
        var nodes = choice.nodes(headers, dice);

        var destination =
                new Destination(
                        prefix.service(),
                        nodes,
                        new Target(path.isEmpty() ? "/" : path, target.query()).text(),
                        prefix.isKept() ? "" : prefix.path(),
                        kind != Kind.GRPC && IDEMPOTENT.contains(method),
                        prefix.has(Prefix.Word.ALL) ? ForwardedMark.ALL : ForwardedMark.PUBLIC,
                        keepsHost,
                        mount);
        return new Routing.Forward(
                destination, prefix.service(), "*", prefix.path() + "/*", Optional.empty(), false);
    }
}
