package io.doudou.management.recording;

import java.util.List;

/**
 * A service of this node. A program that serves nothing has one without methods.
 *
 * @param name as it is registered
 */
public record ServedService(String name, List<Method> methods) {

    /**
     * A method with the requests that it has served.
     *
     * @param route the verb and the pattern of the path; empty if only RPC can call it
     */
    public record Method(String name, String route, Traffic traffic) {}
}
