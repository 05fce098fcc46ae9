package io.doudou.gossip.discovery;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Problems;
import io.doudou.registry.Service;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Stores catalogs: the complete service lists (offers) that do not fit into a member's metadata.
 * They are sent as user state in push/pull exchanges, and relayed to other members. Guarded by its
 * owner.
 *
 * <p>A catalog is accepted only with the revision in the member's own metadata, so an old one that
 * still circulates does no harm. Only catalogs of present members are relayed, or those of departed
 * members would circulate for ever.
 */
final class Catalogs {

    /** The size limit of the user state that this node sends; further catalogs take turns. */
    static final int STATE_BYTES_MAX = 256 * 1024;

    static final int CATALOGS_MAX = 1024;

    private static final JsonFields FIELDS =
            JsonFields.none().required("member").required("revision").required("services");

    /** Addresses are always included, because the reader may not know the member yet. */
    private static final JsonCodec<List<Service>> SERVICES = new OfferJson("").codec();

    /** In the order of their next turn in the user state. */
    private final SequencedMap<String, Catalog> byMember = new LinkedHashMap<>();

    /** Catalogs of members that are not present, oldest first: they may be about to join. */
    private final SequencedMap<String, Catalog> early = new LinkedHashMap<>();

    /** The offer of {@code member} with {@code revision}; empty when it has not arrived yet. */
    Optional<List<Service>> of(String member, long revision) {
        return Optional.ofNullable(byMember.get(member))
                .filter(catalog -> catalog.revision == revision)
                .map(Catalog::services);
    }

    void put(String member, long revision, List<Service> services) {
        byMember.put(member, new Catalog(member, revision, services));
    }

    /**
     * Stores the catalog of a present member, even before the metadata with its revision: the two
     * arrive separately. An accepted catalog is not replaced.
     *
     * @param current the revision in the member's metadata
     */
    void receive(Catalog catalog, long current) {
        var known = byMember.get(catalog.member);
        var isAccepted = known != null && known.revision == current;
        if (!isAccepted && hasRoomFor(catalog.member)) {
            byMember.put(catalog.member, catalog);
        }
    }

    boolean hasRoomFor(String member) {
        return byMember.containsKey(member) || byMember.size() < CATALOGS_MAX;
    }

    /** Keeps the catalog of an unknown member until it joins, or newer ones displace it. */
    void receiveEarly(Catalog catalog) {
        early.putLast(catalog.member, catalog);
        if (early.size() > CATALOGS_MAX) {
            early.pollFirstEntry();
        }
    }

    /**
     * Stores the catalog that arrived before its member; returns whether there was one.
     *
     * @param current the revision in the member's metadata
     */
    boolean admit(String member, long current) {
        var catalog = early.remove(member);
        if (catalog != null) {
            receive(catalog, current);
        }
        return catalog != null;
    }

    /** Removes the catalog of a member; returns whether there was one. */
    boolean forget(String member) {
        return byMember.remove(member) != null;
    }

    /**
     * The user state of this node for an exchange, its own catalog first. When the others do not
     * all fit, the next state continues where this one ends.
     */
    byte[] state(String self) {
        var parts = new ArrayList<Catalog>();
        int room = STATE_BYTES_MAX - 1;
        for (var catalog : ordered(self)) {
            int bytes = JsonWriter.write(Catalogs::writeCatalog, catalog).length + 1;
            if (bytes <= room) {
                parts.add(catalog);
                room -= bytes;
            } else if (!parts.isEmpty() && !parts.getLast().member.equals(self)) {
                break;
            }
            // Also one that can never fit, or it would hold back those behind it.
            byMember.putLast(catalog.member, catalog);
        }
        return parts.isEmpty() ? new byte[0] : JsonWriter.write(Catalogs::writeCatalogs, parts);
    }

    /** The catalog of one member as user state; empty while there is none. */
    Optional<byte[]> stateOf(String member) {
        return Optional.ofNullable(byMember.get(member))
                .map(catalog -> JsonWriter.write(Catalogs::writeCatalogs, List.of(catalog)));
    }

    private List<Catalog> ordered(String self) {
        var all = new ArrayList<Catalog>();
        Optional.ofNullable(byMember.get(self)).ifPresent(all::add);
        byMember.values().stream().filter(each -> !each.member.equals(self)).forEach(all::add);
        return all;
    }

    /** Reads the user state of another node; that of other programs is ignored. */
    static List<Catalog> read(byte[] state) {
        if (state.length == 0 || state[0] != '[') {
            return List.of();
        }
        var problems = new Problems();
        var catalogs =
                JsonReader.read(state, "state", in -> in.list(Catalogs::readCatalog), problems);
        return problems.count() > 0 ? List.of() : catalogs;
    }

    private static void writeCatalogs(JsonWriter out, List<Catalog> catalogs) {
        out.list(catalogs, Catalogs::writeCatalog);
    }

    private static void writeCatalog(JsonWriter out, Catalog catalog) {
        out.beginObject();
        out.name(FIELDS, 0);
        out.value(catalog.member);
        out.name(FIELDS, 1);
        out.value(catalog.revision);
        out.name(FIELDS, 2);
        SERVICES.write(out, catalog.services);
        out.endObject();
    }

    private static Catalog readCatalog(JsonReader in) {
        var member = "";
        long revision = 0;
        var services = List.<Service>of();
        var object = in.object(FIELDS);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> member = in.string();
                case 1 -> revision = in.longValue();
                default -> services = SERVICES.read(in);
            }
        }
        return new Catalog(member, revision, services);
    }

    /** The complete offer of one member at one revision. */
    record Catalog(String member, long revision, List<Service> services) {
        Catalog {
            services = List.copyOf(services);
        }
    }
}
