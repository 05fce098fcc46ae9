package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.Service;

import java.util.List;
import java.util.Optional;

/**
 * Writes the OpenAPI security schemes and requirements. An {@code Authorization} header parameter
 * becomes a security scheme, because OpenAPI ignores it as a parameter. Methods that require
 * authentication get a scheme, too.
 */
final class SecuritySchema {

    private static final String AUTHORIZATION = "Authorization";

    /** A placeholder; the served documents replace it with the application's login schemes. */
    private static final String LOGIN = "login";

    private SecuritySchema() {}

    static boolean isLogin(Parameter parameter) {
        return parameter.place() == Place.HEADER
                && parameter.wireName().equalsIgnoreCase(AUTHORIZATION);
    }

    /** The security requirements declared in annotations. */
    static List<Json> security(List<Object> requirements) {
        return requirements.stream().map(Json::of).toList();
    }

    /**
     * The {@code security} member of an operation: the declared one, or the one for its header.
     * Empty if the operation needs no login or inherits the document's requirement.
     */
    static Json.Members of(Service service, Method method) {
        var own = method.settings().security();
        if (!own.isEmpty()) {
            return Json.object().put("security", security(own));
        }
        var metadata = service.settings().metadata();
        if (!metadata.schemes().isEmpty()) {
            boolean isDeclared = !metadata.security().isEmpty();
            var first = metadata.schemes().keySet().iterator().next();
            return isDeclared || !needsLogin(method) ? Json.object() : requiring(first);
        }
        return login(method)
                .map(login -> Json.object().put("security", requirements(login)))
                .orElseGet(() ->
                        method.accessRule().requiresLogin() ? requiring(LOGIN) : Json.object());
    }

    private static boolean needsLogin(Method method) {
        return method.accessRule().requiresLogin() || login(method).isPresent();
    }

    /** The member {@code security} that requires this scheme. */
    private static Json.Members requiring(String scheme) {
        return Json.object().put("security", List.of(requirement(scheme)));
    }

    private static Json.Members requirement(String scheme) {
        return Json.object().put(scheme, Json.texts(List.of()));
    }

    private static Optional<Parameter> login(Method method) {
        return method.leaves().filter(SecuritySchema::isLogin).findFirst();
    }

    private static List<Json.Members> requirements(Parameter login) {
        var needed = requirement(AUTHORIZATION);
        return login.required() ? List.of(needed) : List.of(needed, Json.object());
    }

    /** The member {@code securitySchemes} of the components; nothing when no operation needs it. */
    static Json.Members of(Service service) {
        var own = service.settings().metadata().schemes();
        if (!own.isEmpty()) {
            return Json.object().put("securitySchemes", Json.of(own));
        }
        var schemes = Json.object();
        if (service.methods().stream().anyMatch(method -> login(method).isPresent())) {
            schemes.put(
                    AUTHORIZATION,
                    Json.object()
                            .put("type", "apiKey")
                            .put("name", AUTHORIZATION)
                            .put("in", "header")
                            .put("description", "The whole header, such as Bearer and a token."));
        }
        if (service.methods().stream().anyMatch(method -> method.accessRule().requiresLogin())) {
            schemes.put(LOGIN, Json.object().put("type", "http").put("scheme", "bearer"));
        }
        return schemes.isEmpty() ? Json.object() : Json.object().put("securitySchemes", schemes);
    }
}
