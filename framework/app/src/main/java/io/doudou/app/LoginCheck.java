package io.doudou.app;

import io.doudou.http.AccessOptions;
import io.doudou.http.AccessOptions.Otherwise;
import io.doudou.http.Routes;
import io.doudou.option.Option;
import io.doudou.option.Settings;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Stops the start of a service that would be open although its settings or classes ask for a login.
 */
final class LoginCheck {

    /**
     * The settings that are useless without a login. They are named here because the module that
     * declares most of them may be what is missing. The trust for client certificates is not among
     * them: filters and handlers may check those themselves.
     */
    private static final List<String> KEYS =
            List.of(
                    "GDD_LOGIN_ISSUER",
                    "GDD_LOGIN_API_KEYS",
                    "GDD_LOGIN_PASSWORDS",
                    "GDD_LOGIN_OTHER_ISSUERS",
                    "GDD_LOGIN_AUDIENCE",
                    "GDD_LOGIN_TENANTS",
                    "GDD_LOGIN_ID_TOKENS",
                    "GDD_LOGIN_BROWSER",
                    "GDD_LOGIN_CERTIFICATES",
                    "GDD_LOGIN_KEY_SET",
                    "GDD_LOGIN_INTERNAL_URL",
                    "GDD_LOGIN_SIGNING_KEYS",
                    "GDD_LOGIN_TOKEN_FILE",
                    "GDD_LOGIN_API_KEY_IN",
                    "GDD_LOGIN_ROLES",
                    "GDD_LOGIN_NAME",
                    "GDD_LOGIN_SCHEME_ROLES",
                    "GDD_LOGIN_CLIENT_ID",
                    "GDD_LOGIN_CLIENT_SECRET",
                    "GDD_LOGIN_DEFAULT");

    /** These ask for a login even when they are empty, as a secret that was not filled in is. */
    private static final List<String> LOGINS =
            List.of("GDD_LOGIN_ISSUER", "GDD_LOGIN_API_KEYS", "GDD_LOGIN_PASSWORDS");

    /** Set by the start script and the image of a service whose system has a login. */
    private static final String PACKED = "DOUDOU_PACKED_WITH_LOGIN";

    private static final List<String> OFF = List.of("", "false", "off");

    private LoginCheck() {}

    /**
     * Checks an application that has no authenticator.
     *
     * @param options those of the modules on the class path
     * @throws IllegalArgumentException if a setting asks for a login, and a method without an
     *     access rule would be open
     */
    static void withoutLogin(
            Settings settings, List<Option<?>> options, LoginMark mark, List<Routes> services) {
        withoutLogin(settings, options, mark, () -> firstOpen(services));
    }

    /** As above, with a function that names the first method without an access rule. */
    static void withoutLogin(
            Settings settings,
            List<Option<?>> options,
            LoginMark mark,
            Supplier<Optional<String>> firstOpen) {
        var asking = request(settings, options);
        if (asking.isEmpty() && mark.binds(settings)) {
            asking = Optional.of("this program has the resource " + LoginMark.RESOURCE);
        }
        if (asking.isEmpty() || settings.get(AccessOptions.DEFAULT) == Otherwise.ANYONE) {
            return;
        }
        var open = firstOpen.get();
        if (open.isPresent()) {
            throw new IllegalArgumentException(
                    "%s, but callers have no way to log in, so %s would be open to anyone;"
                                    .formatted(asking.get(), open.get())
                            + advice(settings, options)
                            + ", or set GDD_LOGIN_DEFAULT=anyone if that is intended");
        }
    }

    /** Describes the first setting that asks for a login. */
    private static Optional<String> request(Settings settings, List<Option<?>> options) {
        for (var key : KEYS) {
            if (isOn(key, settings) || isOn(key + "_FILE", settings)) {
                return Optional.of(key + " is set");
            }
        }
        for (var key : LOGINS) {
            if (settings.text(key).filter(String::isBlank).isPresent()) {
                return Optional.of(key + " is set to an empty value");
            }
        }
        if (isOn(PACKED, settings)) {
            return Optional.of("this service was packed in a system with a login");
        }
        // Each warning begins with an unknown name.
        return settings.warnings(options).stream()
                .map(warning -> warning.substring(0, warning.indexOf(' ')))
                .filter(name -> name.startsWith("GDD_LOGIN_") && isOn(name, settings))
                .map(name -> "the unknown name " + name + " is set")
                .findFirst();
    }

    private static boolean isOn(String key, Settings settings) {
        return !OFF.contains(settings.text(key).orElse("").strip().toLowerCase(Locale.ROOT));
    }

    private static Optional<String> firstOpen(List<Routes> services) {
        return services.stream()
                .flatMap(service -> service.list().stream())
                .filter(route -> route.access().isEmpty())
                .map(route ->
                        route.path().isEmpty() ? route.name() : route.method() + " " + route.path())
                .findFirst();
    }

    private static String advice(Settings settings, List<Option<?>> options) {
        // Without any of its settings, the module of the login is not loaded and has no options.
        if (!settings.hasNameStarting("GDD_LOGIN_")) {
            return " set GDD_LOGIN_ISSUER and GDD_LOGIN_AUDIENCE";
        }
        return options.stream().anyMatch(option -> option.key().equals(KEYS.getFirst()))
                ? " set GDD_LOGIN_ISSUER or another login"
                : " add the artifact doudou-security, which reads the login settings: run \"doudou"
                        + " add login\"";
    }
}
