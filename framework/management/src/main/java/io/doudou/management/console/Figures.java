package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.management.recording.Traffic;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.TreeMap;

/** Writes traffic and times as JSON, for other nodes and for the console's users. */
final class Figures {

    private static final double MILLION = 1e6;

    private Figures() {}

    /** For another node, which adds it to that of others. */
    static Json forPeer(Traffic traffic) {
        var buckets = Json.object();
        traffic.buckets().forEach((bucket, count) -> buckets.put(bucket.toString(), count));
        return Json.object()
                .put("count", traffic.count())
                .put("errors", traffic.errors())
                .put("perMillionSeconds", Math.round(traffic.rate() * MILLION))
                .put("buckets", buckets);
    }

    /** Reads the member {@code traffic}, which {@link #forPeer} has written. */
    static Traffic traffic(Json owner) {
        var json = owner.at("traffic");
        var counts = json.at("buckets");
        var buckets = new TreeMap<Integer, Long>();
        for (int bucket = 0; bucket < Traffic.BUCKETS && !counts.members().isEmpty(); bucket++) {
            var name = Integer.toString(bucket);
            if (counts.has(name) && Untrusted.count(counts, name) > 0) {
                buckets.put(bucket, Untrusted.count(counts, name));
            }
        }
        long count = Untrusted.count(json, "count");
        long errors = Math.min(count, Untrusted.count(json, "errors"));
        double rate = Untrusted.count(json, "perMillionSeconds") / MILLION;
        return new Traffic(count, errors, rate, buckets);
    }

    static Json forUser(Traffic traffic) {
        var json = Json.object().put("calls", traffic.count()).put("errors", traffic.errors());
        json.put("rate", decimal(traffic.rate()));
        if (traffic.count() > 0) {
            json.put("errorShare", decimal((double) traffic.errors() / traffic.count()));
        }
        if (!traffic.buckets().isEmpty()) {
            json.put("p50", millis(traffic.percentileMicros(0.5)));
            json.put("p99", millis(traffic.percentileMicros(0.99)));
        }
        return json;
    }

    static BigDecimal decimal(double value) {
        return BigDecimal.valueOf(value).setScale(4, RoundingMode.HALF_UP).stripTrailingZeros();
    }

    static BigDecimal millis(long micros) {
        return BigDecimal.valueOf(micros, 3).stripTrailingZeros();
    }

    /** RFC 3339; empty for 0, which stands for no time. */
    static String time(long micros) {
        return micros == 0 ? "" : Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString();
    }
}
