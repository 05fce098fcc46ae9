package io.doudou.management.recording;

/**
 * A node of a called service that has come or gone.
 *
 * @param timeMicros when this node learned of it, since 1970
 * @param version often empty
 */
public record NodeChange(
        long timeMicros, Kind kind, String service, String address, String version) {

    /** The names are sent to other nodes, in lower case. */
    public enum Kind {
        JOINED,
        STOPPED,
        DIED,
        /** The registry does not tell why. */
        LEFT
    }
}
