package io.doudou.system;

import io.doudou.health.Resource;

import java.util.Optional;
import java.util.Set;

/**
 * Signs the calls that a program makes on its own behalf, and verifies those of the programs that
 * its methods admit by name. {@code doudou-security} provides it. Thread-safe.
 */
public interface ServiceIdentities extends Resource {

    /**
     * Not {@code Authorization}, which stays free for other logins, and which nodes without
     * identities would refuse. Its ending marks a credential.
     */
    String HEADER = "Doudou-Service-Authorization";

    /** The beginning of the role, and of the name, of a program as a caller. */
    String ROLE = "service:";

    /** A token for calls to one service; empty if this program has no identity. */
    Optional<String> tokenFor(String service);

    /** The program that has signed a token for one of these services; empty unless it is valid. */
    Optional<String> signer(String token, Set<String> services);

    /** Whether the key of a program is known, so that no other login may grant its role. */
    boolean knows(String program);

    @Override
    default void close() {}
}
