package shop.shipping.service;

import io.doudou.app.ApplicationOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;

import shop.openings.Openings;
import shop.openings.Openings.Opening;

import java.util.concurrent.locks.LockSupport;

/** The mistakes that an engineer on call meets. */
record Troubles(Settings settings, Openings events) {

    static final Option<Boolean> LASTING = Option.flag("SHIPPING_TROUBLE", true).live();

    String label() {
        if (settings.get(ApplicationOptions.SERVICE_VERSION).equals("2.0")) {
            throw new IllegalStateException("the new printer has no paper");
        }
        return "label";
    }

    void jam() {
        events.opened(new Opening("jam"));
    }

    void awaitEndOfJam(Opening opening) {
        while (opening.service().equals("jam") && settings.get(LASTING)) {
            LockSupport.parkNanos(100_000_000);
        }
    }

    void spin() {
        for (double work = 1; settings.get(LASTING) && work > 0; ) {
            for (int i = 0; i < 1_000_000; i++) {
                work = work * 1.000001 % 7 + 1;
            }
        }
    }
}
