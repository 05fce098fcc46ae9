package io.doudou.gateway.site;

import io.doudou.codec.tree.Json;
import io.doudou.gateway.login.LoginRelay;
import io.doudou.gateway.routing.PublicService;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.management.openapi.LoginDocument;
import io.doudou.management.openapi.OpenApiMerge;
import io.doudou.system.SystemOptions;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The OpenAPI document of all public methods, with the logins of the gateway.
 *
 * @param version of OpenAPI
 * @param documents those of a service in that version, which have only its public operations
 */
public record PublicDocument(String version, Function<PublicService, List<Json>> documents) {

    public static final PublicDocument VERSION_30 =
            new PublicDocument("3.0.3", PublicService::documents);
    public static final PublicDocument VERSION_31 =
            new PublicDocument("3.1.0", PublicService::documents31);

    public Json of(List<PublicService> services, LoginRelay login) {
        var isOfSystem = !login.settings().get(SystemOptions.SERVICES).isBlank();
        var logins = new LoginDocument(login.logins());
        var parts = new ArrayList<OpenApiMerge.Part>();
        for (var service : services) {
            var routes = rules(service, login);
            for (var document : documents.apply(service)) {
                if (!document.at("paths").members().isEmpty()) {
                    var part = new OpenApiMerge.Part(service.name(), logins.of(document, routes));
                    parts.add(isOfSystem ? OpenApiMerge.qualified(part) : part);
                }
            }
        }
        return merged(parts);
    }

    Json merged(List<OpenApiMerge.Part> parts) {
        var merged = OpenApiMerge.of(parts).copy();
        var info = Json.object().put("title", "API").put("version", merged.at("info", "version"));
        return (parts.isEmpty() ? merged.put("openapi", version) : merged).put("info", info);
    }

    /** Routes that only carry the access rules. */
    private static List<Route> rules(PublicService service, LoginRelay login) {
        return service.routes().stream()
                .map(route ->
                        Route.of(
                                        route.name(),
                                        route.method(),
                                        route.path(),
                                        _ -> Response.noContent())
                                .allowing(login.access(route.access())))
                .toList();
    }
}
