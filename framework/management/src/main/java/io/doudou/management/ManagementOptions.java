package io.doudou.management;

import io.doudou.api.Api;
import io.doudou.http.HttpOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.util.List;

/** Settings of the management pages. */
@Api
public final class ManagementOptions {

    /**
     * Serves documentation, registry, configuration, metrics and changeable log levels below {@code
     * /go-doudou}. Unless {@link #USER}, {@link #PASS} or {@link #ROLE} is set, they need no login.
     */
    public static final Option<Boolean> ENABLE = Option.flag("GDD_MANAGE_ENABLE", false);

    /**
     * A separate port for the management pages, metrics and {@code /health}, to keep them away from
     * clients. {@code /health/live} and {@code /health/ready} are on both ports. Unless chosen,
     * they share the port of the services. An explicit 0 picks a free port.
     */
    public static final Option<Integer> PORT =
            Option.integer("GDD_MANAGE_PORT", 0).within(0, 65535);

    /**
     * The user name for the management pages. If user, password and role are all empty, no login is
     * needed.
     */
    public static final Option<String> USER = Option.text("GDD_MANAGE_USER", "");

    /** The password for the management pages. */
    public static final Option<String> PASS = Option.text("GDD_MANAGE_PASS", "").secret();

    /**
     * The role required for the management pages, checked with the application's own logins instead
     * of {@code GDD_MANAGE_USER} and {@code GDD_MANAGE_PASS}. Empty: those two apply.
     */
    public static final Option<String> ROLE = Option.text("GDD_MANAGE_ROLE", "");

    /**
     * Records traces and the traffic between services for the console, and the metrics of calls,
     * where {@code GDD_MANAGE_ENABLE} is true. Turn it off to save up to 16 MB and a few percent of
     * processor time.
     */
    public static final Option<Boolean> RECORD = Option.flag("GDD_MANAGE_RECORD", true);

    /** All options of this module. */
    public static final List<Option<?>> ALL = List.of(ENABLE, PORT, USER, PASS, ROLE, RECORD);

    private ManagementOptions() {}

    /** Whether the pages are on another port than the services. */
    static boolean hasOwnPort(Settings settings) {
        var port = settings.get(PORT);
        return settings.has(PORT) && (port == 0 || !port.equals(settings.get(HttpOptions.PORT)));
    }
}
