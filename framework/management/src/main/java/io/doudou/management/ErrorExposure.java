package io.doudou.management;

import io.doudou.codec.tree.Json;
import io.doudou.http.Request;
import io.doudou.management.console.ErrorTexts;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger.Level;

/**
 * Decides who reads the error texts of {@code /health} and of the list of queues, which may quote
 * users' data: those who have passed the login, or without one, this machine. Thread-safe.
 */
final class ErrorExposure {

    private final boolean hasLogin;
    private final boolean hides;
    private final WarnOnce warning = new WarnOnce();

    ErrorExposure(Settings settings) {
        this.hasLogin = ManagementOptions.hasLogin(settings);
        this.hides = StricterRule.PRIVATE_ERROR_TEXTS.binds(settings);
    }

    Json shownTo(Request request, Json page) {
        if (hasLogin) {
            return page;
        }
        var shown = ErrorTexts.hiddenFromOtherMachines(request, page);
        if (hides) {
            return shown;
        }
        if (!shown.equals(page) && warning.isDue()) {
            System.getLogger(Management.class.getName())
                    .log(
                            Level.WARNING,
                            "another machine has read error texts without a login, which"
                                    + " doudou.defaults 0.4.0 prevents; set GDD_MANAGE_USER and"
                                    + " GDD_MANAGE_PASS");
        }
        return page;
    }
}
