package io.doudou.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonObject;
import io.doudou.codec.JsonReader;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problems;

import java.util.Base64;
import java.util.List;

/**
 * A response of etcd's HTTP gateway, or one line of a stream. All kinds of responses are read into
 * this record; what a response lacks is empty. Immutable.
 *
 * @param revision of the data when it was sent
 * @param lease the id of a lease
 * @param ttlSeconds how long a lease lasts; 0 or less when it has ended
 * @param entries keys with their values
 * @param events changes, of a watch
 * @param keys those that are attached to a lease
 * @param token of a login
 * @param isCanceled whether the watch has ended
 * @param error why a request was refused, or a watch ended
 */
record GatewayReply(
        long revision,
        long lease,
        long ttlSeconds,
        List<Entry> entries,
        List<Event> events,
        List<String> keys,
        String token,
        boolean isCanceled,
        String error) {

    private static final JsonFields REPLY =
            JsonFields.none()
                    .optional("header")
                    .optional("ID")
                    .optional("TTL")
                    .optional("kvs")
                    .optional("events")
                    .optional("keys")
                    .optional("token")
                    .optional("canceled")
                    .optional("error")
                    .optional("message")
                    .optional("cancel_reason")
                    .optional("result");

    private static final JsonFields HEADER = JsonFields.none().optional("revision");
    private static final JsonFields ENTRY = JsonFields.none().optional("key").optional("value");
    private static final JsonFields EVENT = JsonFields.none().optional("type").optional("kv");

    record Entry(String key, byte[] value) {}

    /** A key that was written or deleted. */
    record Event(boolean isDelete, Entry entry) {}

    /**
     * Parses a response.
     *
     * @throws Malformed when the JSON is not a response of etcd
     */
    static GatewayReply of(byte[] json) {
        var problems = new Problems();
        var reply = JsonReader.read(json, "etcd", GatewayReply::read, problems);
        if (problems.count() > 0) {
            throw new Malformed("invalid response from etcd: " + problems.list());
        }
        return reply;
    }

    private static GatewayReply read(JsonReader in) {
        var revision = 0L;
        var lease = 0L;
        var ttl = 0L;
        var entries = List.<Entry>of();
        var events = List.<Event>of();
        var keys = List.<String>of();
        var token = "";
        var isCanceled = false;
        var error = "";
        var object = in.object(REPLY);
        for (int field = object.next(); field >= 0; field = object.next()) {
            switch (field) {
                case 0 -> revision = readRevision(in);
                case 1 -> lease = in.quoted().longValue();
                case 2 -> ttl = in.quoted().longValue();
                case 3 -> entries = in.list(GatewayReply::readEntry);
                case 4 -> events = in.list(GatewayReply::readEvent);
                case 5 -> keys = in.list(GatewayReply::readText);
                case 6 -> token = in.string();
                case 7 -> isCanceled = in.booleanValue();
                case 8, 9, 10 -> error = in.any().toString();
                default -> {
                    return readResult(in, object);
                }
            }
        }
        return new GatewayReply(
                revision, lease, ttl, entries, events, keys, token, isCanceled, error);
    }

    /** In streams the response is the only field of an object. */
    private static GatewayReply readResult(JsonReader in, JsonObject outer) {
        var result = read(in);
        while (outer.next() >= 0) {
            in.skip();
        }
        return result;
    }

    private static long readRevision(JsonReader in) {
        var revision = 0L;
        var object = in.object(HEADER);
        while (object.next() >= 0) {
            revision = in.quoted().longValue();
        }
        return revision;
    }

    private static Entry readEntry(JsonReader in) {
        var key = "";
        var value = new byte[0];
        var object = in.object(ENTRY);
        for (int field = object.next(); field >= 0; field = object.next()) {
            if (field == 0) {
                key = readText(in);
            } else {
                value = readBytes(in);
            }
        }
        return new Entry(key, value);
    }

    private static Event readEvent(JsonReader in) {
        var type = "";
        var entry = new Entry("", new byte[0]);
        var object = in.object(EVENT);
        for (int field = object.next(); field >= 0; field = object.next()) {
            if (field == 0) {
                type = in.string();
            } else {
                entry = readEntry(in);
            }
        }
        return new Event(type.equals("DELETE"), entry);
    }

    private static String readText(JsonReader in) {
        return new String(readBytes(in), UTF_8);
    }

    private static byte[] readBytes(JsonReader in) {
        try {
            return Base64.getDecoder().decode(in.string());
        } catch (IllegalArgumentException wrong) {
            in.problem("must be base64");
            return new byte[0];
        }
    }
}
