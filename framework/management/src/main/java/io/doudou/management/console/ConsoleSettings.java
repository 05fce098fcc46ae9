package io.doudou.management.console;

import io.doudou.api.Internal;

import java.time.Duration;

/**
 * The settings of the management pages that the console needs. A text is empty if it is not set.
 *
 * @param otherPassword accepted too, but never sent
 * @param key the secret by which nodes know each other
 * @param token stands in for a login on this machine; empty if there is a login
 * @param trustsLoopback whether requests of this machine need no token
 * @param pagesPort the port of this node's pages
 * @param peerTimeout how long a page waits for other nodes
 */
@Internal
public record ConsoleSettings(
        String user,
        String password,
        String otherPassword,
        String role,
        String key,
        String token,
        boolean trustsLoopback,
        int pagesPort,
        Duration peerTimeout) {

    /** Whether the management pages require a login. */
    public boolean hasLogin() {
        return !password.isBlank() || !role.isEmpty();
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return "ConsoleSettings";
    }
}
