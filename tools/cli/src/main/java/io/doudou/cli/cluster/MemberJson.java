package io.doudou.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonWriter;
import io.doudou.registry.Sighting;

/**
 * Writes a member list as JSON: the nodes as in {@code registry.json}, with their gossip address
 * and incarnation.
 */
public final class MemberJson {

    private MemberJson() {}

    /** The list as one line. */
    public static String of(ClusterView view) {
        JsonCodec.Write<ClusterView> codec = MemberJson::write;
        return Printable.json(new String(JsonWriter.write(codec, view), UTF_8));
    }

    private static void write(JsonWriter out, ClusterView view) {
        out.beginObject();
        text(out, "at", view.at().toString());
        text(out, "seenBy", view.seenBy().toString());
        text(out, "dialect", ClusterClient.dialectName(view.dialect()));
        out.name("nodes");
        out.list(view.members(), (to, member) -> write(to, member, view));
        out.endObject();
    }

    private static void write(JsonWriter out, ClusterMember member, ClusterView view) {
        var state = member.state();
        out.beginObject();
        text(out, "service", state.service());
        out.name("services");
        out.list(state.services(), (to, name) -> to.value(name));
        text(out, "node", state.node());
        text(out, "address", state.address());
        text(out, "status", MemberTable.statusName(state.status()));
        var uptime = Uptime.of(state, view.at());
        if (uptime.isPresent()) {
            out.name("uptimeSeconds");
            out.value(uptime.get().toSeconds());
        }
        text(out, Sighting.REGISTERED, state.details().getOrDefault(Sighting.REGISTERED, ""));
        for (var name : MemberTable.DETAILS) {
            text(out, name, state.details().getOrDefault(name, ""));
        }
        text(out, "gossip", member.address().toString());
        out.name("incarnation");
        out.value(member.incarnation());
        out.endObject();
    }

    private static void text(JsonWriter out, String name, String value) {
        out.name(name);
        out.value(value);
    }
}
