package io.doudou.kafka;

import io.doudou.fault.Unreachable;

import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;

/** Warns of a topic whose dead letters expire. Thread-safe. */
record DeadLetterRetention(Cluster cluster, String topic) {

    private static final Logger LOG = System.getLogger(DeadLetterTopic.class.getName());

    private static final String UNLIMITED = "-1";

    void warnIfLimited() {
        var name = cluster.topics().name(topic);
        evidence(name)
                .ifPresent(why ->
                        LOG.log(
                                Level.WARNING,
                                "dead letters in {0} may expire, because {1}; to keep them,"
                                        + " set its retention.ms=-1",
                                name,
                                why));
    }

    private Optional<String> evidence(String name) {
        try {
            return retention(name)
                    .filter(millis -> !millis.equals(UNLIMITED))
                    .map(millis -> "it has retention.ms=" + millis);
        } catch (Unreachable refused) {
            // Other failures show when a dead letter is stored.
            return Requests.isDenial(refused) ? removed() : Optional.empty();
        }
    }

    private Optional<String> retention(String name) {
        var requests = cluster.requests();
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        var described = requests.admin().describeConfigs(List.of(resource)).all();
        return Optional.ofNullable(requests.result(described, "DescribeConfigs").get(resource))
                .map(config -> config.get(TopicConfig.RETENTION_MS_CONFIG))
                .map(entry -> entry.value());
    }

    /** A login that may not see the configuration can see its effect. */
    private Optional<String> removed() {
        var count = cluster.offsets().beginnings(topic).values().stream().reduce(0L, Long::sum);
        return count == 0
                ? Optional.empty()
                : Optional.of("its oldest %s records are gone".formatted(count));
    }
}
