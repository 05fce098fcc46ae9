package io.doudou.gossip.discovery;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.fault.Problems;
import io.doudou.registry.Service;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The metadata of a member: go-doudou's JSON object with eight keys, which Go and Java nodes read.
 * Java nodes put their services into its free-form key {@code data}. The ninth key, {@code weight},
 * comes from go-doudou 0.8; older nodes ignore it.
 *
 * @param service the member's first service that has a base URL; empty without one
 * @param routeRootPath prefix of all its routes
 * @param port of its HTTP server; 0 without one
 * @param registeredAt RFC 3339 with seconds; Go refuses every other form
 * @param build build information of the program
 * @param weight share of the calls, relative to the other nodes; 0: unknown
 * @param offer its services
 */
record NodeMeta(
        String service,
        String routeRootPath,
        int port,
        String registeredAt,
        Build build,
        int weight,
        Offer offer) {

    private static final JsonFields OUTER = JsonFields.none().optional("_meta").optional("data");

    private static final JsonFields INNER =
            JsonFields.none()
                    .optional("service")
                    .optional("routeRootPath")
                    .optional("port")
                    .optional("registerAt")
                    .optional("goVer")
                    .optional("gddVer")
                    .optional("buildUser")
                    .optional("buildTime")
                    .optional("weight");

    private static final JsonFields DATA =
            JsonFields.none().optional("services").optional("revision");

    private static final String DATA_KEY = "},\"data\":";

    private static final NodeMeta EMPTY = new NodeMeta("", "", 0, "", Build.UNKNOWN, 0, Offer.NONE);

    /** A copy with another offer. */
    NodeMeta withOffer(Offer other) {
        return new NodeMeta(service, routeRootPath, port, registeredAt, build, weight, other);
    }

    /** A copy with other build information. */
    NodeMeta withBuild(Build other) {
        return new NodeMeta(service, routeRootPath, port, registeredAt, other, weight, offer);
    }

    /** The base URL with this advertised host; IPv6 as in RFC 3986, 3.2.2. */
    String baseUrl(String host) {
        var literal = host.indexOf(':') >= 0 ? "[" + host + "]" : host;
        return "http://" + literal + ":" + port + routeRootPath;
    }

    /** The metadata as bytes; the caller checks their length. */
    byte[] json(String host) {
        var services = new OfferJson(baseUrl(host)).codec();
        JsonCodec.Write<NodeMeta> codec = (out, meta) -> meta.write(out, services);
        return JsonWriter.write(codec, this);
    }

    private void write(JsonWriter out, JsonCodec<List<Service>> services) {
        out.beginObject();
        out.name(OUTER, 0);
        writeInner(out);
        if (!offer.equals(Offer.NONE)) {
            out.name(OUTER, 1);
            out.beginObject();
            out.name(DATA, 0);
            services.write(out, offer.services());
            if (!offer.isComplete()) {
                out.name(DATA, 1);
                out.value(offer.revision());
            }
            out.endObject();
        }
        out.endObject();
    }

    private void writeInner(JsonWriter out) {
        out.beginObject();
        text(out, 0, service);
        text(out, 1, routeRootPath);
        out.name(INNER, 2);
        out.value(port);
        text(out, 3, registeredAt);
        text(out, 4, build.runtime());
        text(out, 5, build.framework());
        text(out, 6, build.user());
        text(out, 7, build.time());
        if (weight > 0) {
            out.name(INNER, 8);
            out.value(weight);
        }
        out.endObject();
    }

    private static void text(JsonWriter out, int field, String value) {
        out.name(INNER, field);
        out.value(value);
    }

    /**
     * Parses the metadata of a member; empty when they are invalid. That hides only this member,
     * whereas go-doudou's discovery fails for all. Foreign content of {@code data} is ignored.
     *
     * @param host the advertised host of the member
     */
    static Optional<NodeMeta> read(byte[] json, String host) {
        var problems = new Problems();
        var meta = JsonReader.read(json, "meta", NodeMeta::readOuter, problems);
        if (problems.count() > 0) {
            return Optional.empty();
        }
        return Optional.of(meta.withOffer(readOffer(json, meta.baseUrl(host))));
    }

    /**
     * The raw value of {@code data}; empty without one. Nodes write it last and quotes within
     * strings are escaped, so it is found without parsing.
     */
    static String note(byte[] json) {
        var text = new String(json, StandardCharsets.UTF_8);
        int at = text.indexOf(DATA_KEY);
        return at < 0 ? "" : text.substring(at + DATA_KEY.length(), text.length() - 1);
    }

    private static Offer readOffer(byte[] json, String baseUrl) {
        var services = new OfferJson(baseUrl).codec();
        var problems = new Problems();
        var offer = JsonReader.read(json, "meta", in -> readOffer(in, services), problems);
        return problems.count() > 0 ? Offer.NONE : offer;
    }

    private static NodeMeta readOuter(JsonReader in) {
        var meta = EMPTY;
        var object = in.object(OUTER);
        for (int field = object.next(); field >= 0; field = object.next()) {
            if (field == 0 && !in.takeNull()) {
                meta = readInner(in);
            } else if (field == 1) {
                in.skip();
            }
        }
        return meta;
    }

    private static NodeMeta readInner(JsonReader in) {
        var texts = new String[] {"", "", "", "", "", "", "", ""};
        int port = 0;
        int weight = 0;
        var object = in.object(INNER);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 2 -> {
                    port = in.intValue();
                    in.check(port >= 0 && port <= 0xFFFF, "must be a port");
                }
                case 8 -> weight = in.intValue();
                default -> texts[field] = in.string();
            }
        }
        var build = new Build(texts[4], texts[5], texts[6], texts[7]);
        return new NodeMeta(texts[0], texts[1], port, texts[3], build, weight, Offer.NONE);
    }

    private static Offer readOffer(JsonReader in, JsonCodec<List<Service>> services) {
        var offer = Offer.NONE;
        var object = in.object(OUTER);
        for (int field = object.next(); field >= 0; field = object.next()) {
            if (field == 1 && !in.takeNull()) {
                offer = readData(in, services);
            } else if (field == 0) {
                in.skip();
            }
        }
        return offer;
    }

    private static Offer readData(JsonReader in, JsonCodec<List<Service>> codec) {
        List<Service> services = List.of();
        long revision = 0;
        var object = in.object(DATA);
        for (int field = object.next(); field >= 0; field = object.next()) {
            if (field == 0) {
                services = codec.read(in);
            } else {
                revision = in.longValue();
            }
        }
        return new Offer(services, revision);
    }
}
