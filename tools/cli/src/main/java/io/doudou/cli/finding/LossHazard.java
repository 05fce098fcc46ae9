package io.doudou.cli.finding;

import io.doudou.system.QueueOfTopic;
import io.doudou.wiring.SystemProgram.Trait;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The ways in which rows, events and runs of jobs are lost, doubled or misplaced. */
enum LossHazard implements Hazard {
    FILE_DATABASE {
        @Override
        public List<Finding> find(Shipment shipment) {
            return when(
                    shipment.code().uses().calls("data.Database.of/1")
                            && shipment.settings().lacks("GDD_DB_URL", "DB_HOST"),
                    "The settings name no database, so each node keeps its rows in an H2 file of"
                            + " its own.",
                    "Set GDD_DB_URL.");
        }
    },

    LOST_EVENTS {
        @Override
        public List<Finding> find(Shipment shipment) {
            var program = shipment.code().program();
            var uses = shipment.code().uses();
            var publishes =
                    program.has(Trait.UNKNOWN_TOPICS) || !program.events().published().isEmpty();
            // Beside an outbox, the plain broker is the right way to a feed.
            var bypassesOutbox =
                    !program.has(Trait.KEEPS_EVENTS)
                            || (uses.publishesToBroker() && !hasFeed(shipment));
            var broker = shipment.broker().orElse("");
            return when(
                    publishes && bypassesOutbox && broker.matches("memory|http"),
                    "The broker %s stores nothing, so a crash loses events that are published without an outbox."
                            .formatted(broker),
                    "Publish through Outbox.of(database, app.broker()), or add a broker that stores"
                            + " them, as with \"doudou add kafka\".");
        }
    },

    LOCAL_EVENTS {
        @Override
        public List<Finding> find(Shipment shipment) {
            var program = shipment.code().program();
            var events = program.events();
            var unheard = without(events.published(), events.received());
            var unsent = without(events.received(), events.published());
            var topics =
                    Stream.concat(
                                    unheard.filter(_ -> !program.has(Trait.UNKNOWN_QUEUES)),
                                    unsent.filter(_ -> !program.has(Trait.UNKNOWN_TOPICS)))
                            .filter(it -> !it.endsWith(".dead"))
                            .sorted()
                            .toList();
            return when(
                    shipment.broker().equals(Optional.of("memory")) && !topics.isEmpty(),
                    "The broker memory stays in the process, so no event of %s passes between programs."
                            .formatted(Finding.few(topics)),
                    "Set GDD_BROKER to http or to a server.");
        }
    },

    NO_QUEUE {
        @Override
        public List<Finding> find(Shipment shipment) {
            var program = shipment.code().program();
            if (program.has(Trait.UNKNOWN_QUEUES)
                    || hasFeed(shipment)
                    || shipment.broker().equals(Optional.of("memory"))) {
                return List.of();
            }
            var queued = queuedTopics(shipment).toList();
            return each(
                    program.events().received().stream().filter(it -> !queued.contains(it)),
                    "The subscription to %s has no queue, so each node handles every event that it"
                            + " gets.",
                    "Add .queue(\"NAME\"), unless each node needs the event, as for a cache.");
        }
    },

    UNORDERED_KEY {
        @Override
        public List<Finding> find(Shipment shipment) {
            var broker = shipment.broker().filter(it -> it.matches("rabbitmq|nats|mqtt|nsq"));
            return each(
                    queuedTopics(shipment)
                            .filter(it -> broker.isPresent() && shipment.code().hasKey(it)),
                    "On "
                            + broker.orElse("")
                            + ", events of %s with one @Key can overtake each other at several"
                            + " nodes.",
                    "Set GDD_BROKER to kafka, redis or pubsub, or to http with an outbox.");
        }
    },

    NO_LEASE {
        @Override
        public List<Finding> find(Shipment shipment) {
            var code = shipment.code();
            var remedy = "Add app.use(JobLeases.in(database)).";
            var harm = " has no lease, so with several nodes it may run twice, or not at all.";
            if (code.uses().calls("data.lease.JobLeases.in")) {
                return List.of();
            }
            return code.jobsOnOneNode().isEmpty()
                    ? when(code.uses().calls("job.Job.onOneNode"), "A job" + harm, remedy)
                    : each(code.jobsOnOneNode().stream(), "The job %s" + harm, remedy);
        }
    },

    CRON_ZONE {
        @Override
        public List<Finding> find(Shipment shipment) {
            var daily =
                    shipment.code().uses().cronsWithoutZone().stream()
                            .filter(it -> !it.matches(EVERY_HOUR))
                            .map(it -> it.isEmpty() ? "a computed expression" : '"' + it + '"')
                            .toList();
            return when(
                    !daily.isEmpty() && !shipment.settings().hasAny("TZ"),
                    "The schedule of %s follows the machine's time zone, which is UTC in most containers."
                            .formatted(Finding.few(daily)),
                    "Name the zone: Schedule.cron(expression, ZoneId.of(\"Europe/Vienna\")).");
        }
    };

    /** The cron expressions for which the zone makes no difference. */
    private static final String EVERY_HOUR = "\\s*(@hourly|\\S+(\\s+[*?]){4})\\s*";

    /** Each node needs every event for the pages that watch its feed. */
    private static boolean hasFeed(Shipment shipment) {
        return shipment.code().uses().calls("stream.Feed.<init>");
    }

    private static Stream<String> queuedTopics(Shipment shipment) {
        return shipment.code().program().events().queues().stream().map(QueueOfTopic::topic);
    }

    private static Stream<String> without(Set<String> all, Set<String> others) {
        return all.stream().filter(it -> !others.contains(it));
    }
}
