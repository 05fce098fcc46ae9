package io.doudou.protoc;

import java.util.List;

/**
 * The routes of a method.
 *
 * @param verb the annotation of its own route, such as {@code Get}; empty if the method name
 *     determines that
 * @param path the annotation's path; if it has variables, each request field is a parameter
 * @param rules its further routes
 */
record HttpRoute(String verb, String path, List<HttpRule> rules) {

    static final HttpRoute NAMED = new HttpRoute("", "", List.of());

    HttpRoute {
        rules = List.copyOf(rules);
    }

    boolean isSpread() {
        return path.contains("{");
    }
}
