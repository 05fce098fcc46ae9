package io.doudou.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonWriter;
import io.doudou.registry.MicroForm;
import io.doudou.registry.Node;
import io.doudou.registry.Service;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The registration of one node of one service at a Consul agent.
 *
 * @param id the id in Consul: the node id, unless another service already uses it
 * @param service the service in go-micro's format, with only this node
 * @param isSecure whether the node is called with TLS, for which that format has no place
 * @param plainTags the tags from the settings
 */
record Registration(String id, Service service, boolean isSecure, List<String> plainTags) {

    /** The key in {@code Meta} by which Spring Cloud knows that an instance needs TLS. */
    static final String SECURE = "secure";

    /** The prefix of a tag in the metadata of a node. */
    static final String TAG = "tag:";

    static final String WEIGHT = "weight";

    private static final int WEIGHT_MAX = 65_535;

    /** Separates the node id from the service name. */
    private static final String AT = "@";

    // Consul's limits for metadata; the tags hold all entries.
    private static final int META_PAIRS_MAX = 64;
    private static final int META_VALUE_BYTES_MAX = 512;
    private static final Pattern META_NAME = Pattern.compile("[A-Za-z0-9_-]{1,128}");

    private static final String CONSUL_PREFIX = "consul-";

    /** A registration of the only node of {@code single}. */
    static Registration of(String id, Service single, List<String> plainTags) {
        var node = single.nodes().getFirst();
        var isSecure = node.address().startsWith("https://");
        return new Registration(id, MicroForm.of(single, node, "consul"), isSecure, plainTags);
    }

    /**
     * The id in Consul, where ids must be unique across services.
     *
     * @param isTaken whether another service has registered the node's id
     */
    static String id(Service single, boolean isTaken) {
        var id = single.nodes().getFirst().id();
        return isTaken ? id + AT + single.name() : id;
    }

    /** The id of the node that Consul has under {@code id}. */
    static String nodeId(String id, String service) {
        var end = AT + service;
        return id.endsWith(end) ? id.substring(0, id.length() - end.length()) : id;
    }

    /** The id that Consul gives the only check of the registration with this id. */
    static String checkId(String id) {
        return "service:" + id;
    }

    /**
     * The body of {@code /v1/agent/service/register}.
     *
     * @param status of the check, so that a new node is found at once; Consul keeps the status of a
     *     check that it has already
     */
    byte[] json(Duration ttl, Duration forgetAfter, String status) {
        return JsonWriter.write(
                (out, _) -> {
                    out.beginObject();
                    writeInstance(out);
                    out.name("Weights");
                    out.map(Map.of("Passing", weight(), "Warning", 0), JsonWriter::value);
                    out.name("Check");
                    writeCheck(out, ttl, forgetAfter, status);
                    out.endObject();
                },
                this);
    }

    private void writeInstance(JsonWriter out) {
        var address = node().address();
        var colon = address.lastIndexOf(':');
        var port = port(address, colon);
        var host = port > 0 ? address.substring(0, colon) : address;
        out.name("ID");
        out.value(id);
        out.name("Name");
        out.value(service.name());
        out.name("Tags");
        out.list(tags(), JsonWriter::value);
        out.name("Address");
        out.value(host.replaceAll("^\\[|]$", ""));
        out.name("Port");
        out.value(port);
        out.name("Meta");
        out.map(meta(), JsonWriter::value);
    }

    private Node node() {
        return service.nodes().getFirst();
    }

    /** Those of go-micro come first, because its readers choose a form by the first tag. */
    private List<String> tags() {
        var metadata = new TreeMap<>(node().metadata());
        var all =
                new LinkedHashSet<>(
                        new Tags(service.version(), service.endpoints(), metadata).texts());
        metadata.forEach((name, value) -> {
            if (name.startsWith(TAG) && value.equals("true")) {
                all.add(name.substring(TAG.length()));
            }
        });
        all.addAll(plainTags);
        return List.copyOf(all);
    }

    private int weight() {
        var text = node().metadata().getOrDefault(WEIGHT, "");
        return text.matches("[0-9]{1,9}") ? Math.clamp(Integer.parseInt(text), 1, WEIGHT_MAX) : 1;
    }

    private static void writeCheck(
            JsonWriter out, Duration ttl, Duration forgetAfter, String status) {
        var least = ttl.plusSeconds(5);
        out.beginObject();
        out.name("TTL");
        out.value(text(ttl));
        out.name("DeregisterCriticalServiceAfter");
        out.value(text(forgetAfter.compareTo(least) < 0 ? least : forgetAfter));
        out.name("Status");
        out.value(status);
        out.endObject();
    }

    private static int port(String address, int colon) {
        try {
            return colon < 0 ? 0 : Integer.parseInt(address.substring(colon + 1));
        } catch (NumberFormatException none) {
            return 0;
        }
    }

    private Map<String, String> meta() {
        var meta = new TreeMap<String, String>(isSecure ? Map.of(SECURE, "true") : Map.of());
        node().metadata()
                .forEach((name, value) -> {
                    var isValid =
                            META_NAME.matcher(name).matches()
                                    && !name.toLowerCase(Locale.ROOT).startsWith(CONSUL_PREFIX)
                                    && value.getBytes(UTF_8).length <= META_VALUE_BYTES_MAX;
                    if (isValid && meta.size() < META_PAIRS_MAX) {
                        meta.putIfAbsent(name, value);
                    }
                });
        return meta;
    }

    /** Formats a duration so that Go parses it: {@code 1m30s}, {@code 500ms}. */
    static String text(Duration duration) {
        var text = new StringBuilder();
        if (duration.toHours() > 0) {
            text.append(duration.toHours()).append('h');
        }
        if (duration.toMinutes() > 0) {
            text.append(duration.toMinutesPart()).append('m');
        }
        if (duration.toMillisPart() > 0) {
            return text.append(duration.toMillis() % 60_000).append("ms").toString();
        }
        return text.append(duration.toSecondsPart()).append('s').toString();
    }
}
