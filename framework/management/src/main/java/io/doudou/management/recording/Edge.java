package io.doudou.management.recording;

import java.util.Map;

/**
 * A line of the map, as this node sees it.
 *
 * @param from a service; of a {@link Kind#DELIVERY}, the topic
 * @param to a service, outside API, topic or database; of a {@link Kind#DELIVERY}, the service
 * @param methods the traffic by called method or by statement name; empty for topics
 */
public record Edge(
        Kind kind, String from, String to, Traffic traffic, Map<String, Traffic> methods) {

    /** What is at the ends of an edge. */
    public enum Kind {
        /** A call to a service of a registry or of this process. */
        CALL,
        /** A call to a fixed address: an outside API, unless a service has that name. */
        OUTSIDE,
        PUBLICATION,
        DELIVERY,
        DATABASE
    }
}
