package io.doudou.http;

import io.doudou.option.Settings;
import io.doudou.time.Ticker;

/**
 * What stands between the clients and the servers of a test: nothing, unless a gateway's test says
 * so.
 */
public interface Front {

    /** That of the test that runs on this thread. */
    ThreadLocal<Front> CURRENT =
            ThreadLocal.withInitial(() -> (address, settings, clock) -> address);

    /**
     * The address at which clients reach a server.
     *
     * @param settings of the server
     * @param clock by which the server measures its timeouts
     */
    String before(String address, Settings settings, Ticker clock);

    /** The address at which the clients of the current test reach a server. */
    static String of(String address, Settings settings, Ticker clock) {
        return CURRENT.get().before(address, settings, clock);
    }
}
