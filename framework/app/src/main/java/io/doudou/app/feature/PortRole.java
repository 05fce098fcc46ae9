package io.doudou.app.feature;

import io.doudou.http.Route;
import io.doudou.http.server.ServerParts;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Decides what the main port of an application accepts. Called in this order, once each. */
public interface PortRole {

    /**
     * The routes of the port.
     *
     * @param served those of the services, with their versions merged
     * @param management those that management extensions offer for this port
     */
    List<Route> routes(List<Route> served, List<Route> management);

    /**
     * Adds all other traffic to the server, before the port opens.
     *
     * @throws IllegalArgumentException if a setting is invalid
     */
    void open(ServerParts server);

    /** Waits until the port knows its routes, for a test. */
    default void awaitRoutes() {}

    /**
     * The node metadata by which others know the role.
     *
     * @param registered the address that the node registers
     * @param http returns the advertised address of the port
     */
    Map<String, String> metadata(String registered, Supplier<String> http);
}
