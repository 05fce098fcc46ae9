package io.doudou.rabbitmq;

import io.doudou.option.ListedNames;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The exchanges and routing keys of topics: those that {@code GDD_RABBITMQ_ROUTES} names, else the
 * shared exchange with the topic as the key. Thread-safe.
 */
final class Routes {

    /** The valid format, for error messages. */
    static final String RULE = "a list of topic=exchange/key, topic=exchange or topic=/queue";

    private static final Pattern ENTRY =
            Pattern.compile("(?<topic>[^=]+)=(?<exchange>[^/]*)(?:/(?<key>.*))?");

    private final String exchange;
    private final Map<String, List<Route>> named;
    private final ListedNames spelling;

    /**
     * @param exchange of the topics that the list does not name
     * @throws IllegalArgumentException when the list is invalid
     */
    Routes(String exchange, String list) {
        this.exchange = exchange;
        this.named = parse(list);
        this.spelling = new ListedNames(RabbitmqOptions.ROUTES, named.keySet());
    }

    static boolean isList(String text) {
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException wrong) {
            return false;
        }
    }

    private static Map<String, List<Route>> parse(String list) {
        var routes = new HashMap<String, List<Route>>();
        for (var entry : list.isBlank() ? new String[0] : list.split(",", -1)) {
            var found = ENTRY.matcher(entry.strip());
            if (!found.matches()) {
                throw wrong(entry);
            }
            var topic = found.group("topic").strip();
            var key = found.group("key") == null ? Names.routingKey(topic) : found.group("key");
            var route = new Route(found.group("exchange").strip(), key.strip());
            var lacksQueue = route.isToQueue() && (found.group("key") == null || key.isBlank());
            if (lacksQueue || !Names.fits(route.exchange()) || !Names.fits(route.key())) {
                throw wrong(entry);
            }
            routes.computeIfAbsent(topic, _ -> new ArrayList<>()).add(route);
        }
        return routes;
    }

    private static IllegalArgumentException wrong(String entry) {
        return new IllegalArgumentException("\"%s\" must be part of %s".formatted(entry, RULE));
    }

    boolean isNamed(String topic) {
        return named.containsKey(topic);
    }

    /** All routes of a topic; a subscription receives from each. */
    List<Route> of(String topic) {
        spelling.use(topic);
        return find(topic);
    }

    private List<Route> find(String topic) {
        var routes = named.get(topic);
        return routes == null ? List.of(shared(topic)) : List.copyOf(routes);
    }

    /**
     * The topic of a message that the queue of a topic has got, if it is known to be another one.
     * On the exchanges of other programs, only named routes tell.
     */
    Optional<String> otherTopic(String topic, Route sent) {
        if (sent.equals(shared(topic)) || takes(topic, sent)) {
            return Optional.empty();
        }
        var other =
                isNamed(topic) || sent.exchange().equals(exchange)
                        ? named.keySet().stream()
                                .filter(each -> takes(each, sent))
                                .min(String::compareTo)
                        : Optional.<String>empty();
        return other.isEmpty() && sent.exchange().equals(exchange)
                ? Optional.of(Names.topic(sent.key()))
                : other;
    }

    private boolean takes(String topic, Route sent) {
        return find(topic).stream().anyMatch(route -> route.matches(sent));
    }

    private Route shared(String topic) {
        return new Route(exchange, Names.routingKey(topic));
    }

    /**
     * Where the messages of a topic are published: its first route without a wildcard.
     *
     * @throws IllegalArgumentException when it has none
     */
    Route toPublish(String topic) {
        spelling.use(topic);
        if (!isNamed(topic)) {
            return shared(topic);
        }
        for (var route : of(topic)) {
            if (!route.isPattern()) {
                return route;
            }
        }
        throw new IllegalArgumentException(
                "cannot publish to %s: GDD_RABBITMQ_ROUTES has only %s for it; add a route without wildcards"
                        .formatted(topic, of(topic)));
    }
}
