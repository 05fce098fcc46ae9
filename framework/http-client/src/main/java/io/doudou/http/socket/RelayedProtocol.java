package io.doudou.http.socket;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;

import org.jspecify.annotations.Nullable;

/** What the client must know about the protocol of a request that a gateway passes on. */
public interface RelayedProtocol {

    /** Whether the node may switch protocols. */
    boolean isUpgrade();

    /** Whether a response that declares no length ends with these headers. */
    boolean endsWith(HeaderList headers);

    /** Whether these headers of a response say what the status 503 says in HTTP. */
    boolean meansUnavailable(HeaderList headers);

    /**
     * The failure that a response reports apart from its HTTP status, once it was read; or null.
     */
    default @Nullable Fault fault(NodeResponse response) {
        return null;
    }
}
