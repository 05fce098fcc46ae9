package io.doudou.management.openapi;

import io.doudou.codec.tree.Json;
import io.doudou.http.Access;
import io.doudou.http.LoginScheme;
import io.doudou.http.Route;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Adds the configured login methods to an OpenAPI document, in which the generator has only marked
 * the operations that need a login.
 */
public final class LoginDocument {

    /** The name that the generator uses for any login method. */
    private static final String ANY = "login";

    private static final String SCHEMES = "securitySchemes";
    private static final String SECURITY = "security";

    /** OpenAPI has no scheme for "some login"; this one lets tools send any such header. */
    private static final LoginScheme UNDESCRIBED =
            new LoginScheme(
                    ANY,
                    "",
                    Map.of(
                            "type", "apiKey",
                            "in", "header",
                            "name", "Authorization",
                            "description",
                                    "A login that the service does not describe. It may need"
                                            + " another header, or a client certificate."));

    private final List<LoginScheme> schemes;

    public LoginDocument(List<LoginScheme> schemes) {
        this.schemes = List.copyOf(schemes);
    }

    /** Adds the login methods to a service's document; unchanged if none is configured. */
    public Json of(Json document, List<Route> routes) {
        if (schemes.isEmpty()) {
            return document;
        }
        if (schemes.stream().allMatch(scheme -> scheme.document().isEmpty())) {
            return ofUndescribed(document, routes);
        }
        return described(document, routes, schemes);
    }

    /** The schemes that the interface declares are the best description of such a login. */
    private static Json ofUndescribed(Json document, List<Route> routes) {
        if (document.has(SECURITY)) {
            return document;
        }
        var declared = document.at("components").at(SCHEMES);
        if (declared.has(ANY) || declared.members().isEmpty()) {
            return described(document, routes, List.of(UNDESCRIBED));
        }
        return secured(document, routes, List.of(declared.members().keySet().iterator().next()));
    }

    private static Json described(Json document, List<Route> routes, List<LoginScheme> logins) {
        return secured(document, routes, logins.stream().map(LoginScheme::name).toList())
                .copy()
                .put("components", components(document.at("components"), logins));
    }

    private static Json secured(Json document, List<Route> routes, List<String> logins) {
        var paths = document.at("paths").copy();
        for (var route : routes) {
            var item = paths.at(route.path());
            var verb = route.method().toLowerCase(Locale.ROOT);
            if (route.access().isPresent() && item.at(verb) instanceof Json.Members operation) {
                var secured = operation(operation, route.access().get(), logins);
                paths.put(route.path(), item.copy().put(verb, secured));
            }
        }
        return document.copy().put("paths", paths);
    }

    private static Json components(Json components, List<LoginScheme> logins) {
        var all = components.at(SCHEMES).copy().remove(ANY);
        logins.forEach(scheme -> all.put(scheme.name(), Json.of(scheme.document())));
        return components.copy().put(SCHEMES, all);
    }

    /**
     * Adds the login of one operation. If the method itself has a parameter for the header {@code
     * Authorization}, that is kept.
     */
    private static Json operation(Json operation, Access access, List<String> logins) {
        if (operation.at(SECURITY) instanceof Json.Elements(var own)
                && own.stream().noneMatch(requirement -> requirement.has(ANY))) {
            return operation;
        }
        var updated = operation.copy().remove(SECURITY);
        return access.equals(Access.ANYONE)
                ? updated
                : updated.put(SECURITY, logins.stream().map(LoginDocument::requirement).toList());
    }

    private static Json requirement(String scheme) {
        return Json.object().put(scheme, List.of());
    }
}
