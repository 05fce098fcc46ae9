package io.doudou.app;

import io.doudou.option.Settings;
import io.doudou.plugin.Reach;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Connects once to the address that the registry announces for this node, and warns when that
 * fails: the node would be listed and get no calls.
 */
final class AddressCheck {

    // Log configurations select the logger by this name.
    private static final Logger LOG = System.getLogger("io.doudou.process.AddressCheck");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** If this setting begins with a dot, it names a pod, which resolves only once it is ready. */
    private static final String MEMBER_HOST = "GDD_MEM_HOST";

    private static final Duration POD_DNS_DELAY = Duration.ofMinutes(1);

    private AddressCheck() {}

    /**
     * Starts the check in the background.
     *
     * @param isServing whether the server still runs; if not, a failure means nothing
     */
    static void begin(Settings settings, Ticker ticker, String address, BooleanSupplier isServing) {
        var isPod = settings.text(MEMBER_HOST).filter(host -> host.startsWith(".")).isPresent();
        Thread.ofVirtual()
                .name("doudou-address")
                .start(() -> {
                    if (!isPod || trySleep(ticker, POD_DNS_DELAY)) {
                        check(address, isServing);
                    }
                });
    }

    private static boolean trySleep(Ticker ticker, Duration pause) {
        try {
            ticker.sleep(pause);
            return true;
        } catch (InterruptedException interrupted) {
            return false;
        }
    }

    private static void check(String address, BooleanSupplier isServing) {
        var reach = Reach.of(address, CONNECT_TIMEOUT);
        if (reach != Reach.REACHED && isServing.getAsBoolean()) {
            LOG.log(
                    Level.WARNING,
                    "this node is advertised at {0}, but this machine cannot reach"
                            + " it: {1}; set GDD_HTTP_ADVERTISE to an address that callers reach",
                    address,
                    reach.sentence());
        }
    }
}
