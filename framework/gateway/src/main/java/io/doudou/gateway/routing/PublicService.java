package io.doudou.gateway.routing;

import io.doudou.codec.tree.Json;

import java.util.List;

/**
 * A service with public routes.
 *
 * @param routes those that the gateway routes to it
 * @param documents OpenAPI 3.0 of these routes, one for each interface, with whole paths
 * @param documents31 the same in OpenAPI 3.1
 * @param description all that its newest node says about it
 */
public record PublicService(
        String name,
        List<PublicRoute> routes,
        List<Json> documents,
        List<Json> documents31,
        Json description) {}
