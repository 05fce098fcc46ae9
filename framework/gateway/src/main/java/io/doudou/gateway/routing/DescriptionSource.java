package io.doudou.gateway.routing;

/** Asks nodes for their public routes. Thread-safe. */
@FunctionalInterface
interface DescriptionSource extends AutoCloseable {

    /**
     * Returns the description of the process at an address: {@code known} itself if that is still
     * valid, and {@link Description#EMPTY} if it has none. Blocks for a limited time.
     *
     * @throws io.doudou.fault.ServiceException if the node does not respond
     * @throws IllegalArgumentException if its response is not usable
     */
    Description fetch(String address, Description known);

    /** Closes the connection to an address, which later calls open again. */
    default void disconnect(String address) {}

    @Override
    default void close() {}
}
