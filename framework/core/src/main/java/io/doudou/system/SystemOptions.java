package io.doudou.system;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.outgoing.OutgoingOptions;

import java.util.List;
import java.util.stream.Stream;

/**
 * The settings that {@code doudou run}, {@code TestSystem} and {@code doudou svc deploy} derive for
 * the programs of a system. Set them yourself where none of these starts the program.
 */
public final class SystemOptions {

    /** The beginning of all their names. */
    public static final String PREFIX = "GDD_SYSTEM_";

    /** The header in which a gateway sends {@link #GATEWAY_KEY}. Its ending marks a credential. */
    public static final String GATEWAY_HEADER = "Doudou-Gateway-Authorization";

    /**
     * For a gateway: the services of its own system, separated by commas. They get their routes in
     * any order of starts, and before all other services. Names in its OpenAPI document begin with
     * that of their service.
     */
    public static final Option<String> SERVICES = Option.text("GDD_SYSTEM_SERVICES", "");

    /**
     * The queues for which the outbox keeps events even before they first subscribe, with the
     * brokers {@code http} and {@code memory}: {@code orders.placed=payments,orders.placed=mail}.
     * Names are URL-encoded.
     */
    public static final Option<String> QUEUES = Option.text("GDD_SYSTEM_QUEUES", "");

    /**
     * The name and private key with which this program signs its own calls: {@code orders:KEY}. The
     * key is of the curve P-256, in PKCS #8 and Base64.
     */
    public static final Option<String> IDENTITY = Option.text("GDD_SYSTEM_IDENTITY", "").secret();

    /**
     * The programs that methods admit with {@code @RolesAllowed("service:orders")}, and their
     * public keys in X.509 and Base64: {@code orders:KEY,shipping:KEY}. Name a program twice while
     * its key is replaced.
     */
    public static final Option<String> CALLERS = Option.text("GDD_SYSTEM_CALLERS", "");

    /**
     * A secret that a gateway sends to the services of {@link #SERVICES}. A service with the same
     * secret trusts the gateway as it does those of {@code GDD_HTTP_TRUSTED_PROXIES}, whatever its
     * address is.
     */
    public static final Option<String> GATEWAY_KEY =
            Option.text("GDD_SYSTEM_GATEWAY_KEY", "").secret();

    /**
     * The DNS names of the system's services, separated by commas: {@code *.shop.example.com}. A
     * node that is called at its IP address may present a certificate for one of them, if that
     * comes from {@code GDD_CLIENT_TRUST}.
     */
    public static final Option<String> TLS_NAMES = OutgoingOptions.TLS_NAMES;

    /**
     * The services, calls and subscriptions that the program's contract records. The program
     * reports any other in its log and in health.
     */
    public static final Option<String> WIRING = Option.text("GDD_SYSTEM_WIRING", "");

    public static final List<Option<?>> ALL =
            List.of(SERVICES, QUEUES, WIRING, IDENTITY, CALLERS, GATEWAY_KEY, TLS_NAMES);

    private SystemOptions() {}

    /**
     * The value of {@link #GATEWAY_KEY}; empty if there is none.
     *
     * @throws IllegalArgumentException if it can be guessed, or fits into no header
     */
    public static String gatewayKey(Settings settings) {
        var key = settings.get(GATEWAY_KEY);
        if (!key.isEmpty() && !key.matches("[\\w+/=-]{16,200}")) {
            throw new IllegalArgumentException(
                    GATEWAY_KEY.key() + " must have 16 to 200 letters and digits");
        }
        return key;
    }

    /** The entries of a setting that is a list. */
    public static List<String> entries(Settings settings, Option<String> list) {
        return Stream.of(settings.get(list).split(","))
                .map(String::strip)
                .filter(it -> !it.isEmpty())
                .toList();
    }
}
