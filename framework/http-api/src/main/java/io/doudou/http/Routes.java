package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.codec.ServiceShapes;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The routes of one service, as its generated {@code ...Routes} class makes them. Immutable.
 *
 * <p>The OpenAPI documents are stored beside the interface as {@code <Interface>.openapi.json}
 * (3.0.3) and {@code <Interface>.openapi31.json}, and the list of its procedures as {@code
 * <Interface>.endpoints.json}.
 */
@Api
public final class Routes {

    private static final Supplier<ServiceShapes> NO_SHAPES = ServiceShapes::none;

    private final String service;
    private final Class<?> contract;
    private final List<Route> list;
    private final Function<String, @Nullable InputStream> resources;
    private final Supplier<ServiceShapes> shapes;
    private final @Nullable ErrorForm<?> errors;
    private final Optional<Version> version;

    private Routes(
            String service,
            Class<?> contract,
            List<Route> list,
            Function<String, @Nullable InputStream> resources,
            Supplier<ServiceShapes> shapes,
            @Nullable ErrorForm<?> errors,
            Optional<Version> version) {
        this.service = service;
        this.contract = contract;
        this.list = List.copyOf(list);
        this.resources = resources;
        this.shapes = shapes;
        this.errors = errors;
        this.version = version;
    }

    /**
     * Creates an empty set of routes.
     *
     * @param service the name under which nodes of the service are found: {@code usersvc}
     * @param contract the interface of the service
     */
    public static Routes of(String service, Class<?> contract) {
        return new Routes(
                service,
                contract,
                List.of(),
                name -> ContractResources.open(contract, name),
                NO_SHAPES,
                null,
                Optional.empty());
    }

    /** Returns a copy with one more route. */
    public Routes route(Route route) {
        var more = new ArrayList<>(list);
        more.add(route);
        return new Routes(service, contract, more, resources, shapes, errors, version);
    }

    /**
     * Adds the route of a procedure, and one for each of its {@link io.doudou.service.HttpRules}.
     * For generated code.
     */
    public Routes routeWithRules(Route route, String... rules) {
        var more = route(route);
        for (var rule : rules) {
            more = more.route(RuleRoute.of(route, rule, shapes));
        }
        return more;
    }

    /** Returns a copy with this filter around each route. */
    public Routes filtered(Filter filter) {
        // Routes have no settings, so the defaults are those of the process.
        boolean keepsRoutes = StricterRule.FILTERS_KEEP_ROUTE.binds(Settings.none());
        return withEach(route -> {
            var checked =
                    keepsRoutes
                            ? CheckedFilter.of(filter, route)
                            : CheckedFilter.lenient(filter, route);
            return route.with(TenantCheck.around(checked, route.handler()));
        });
    }

    /**
     * Returns a copy for a mock. A request with {@code Prefer: code=404} or {@code Prefer:
     * example=name} gets that response of the OpenAPI document; it is not validated, and the method
     * is not called.
     */
    public Routes withExamplesOnPrefer() {
        var paths = PreferredExamples.paths(this);
        return withEach(route -> PreferredExamples.addTo(route, paths));
    }

    /** Returns a copy with a default access rule for routes that have none. */
    public Routes allowing(Access defaultAccess) {
        return withEach(each -> each.access().isEmpty() ? each.allowing(defaultAccess) : each);
    }

    /**
     * Returns a copy whose present routes are all reachable through the gateway, as with {@link
     * io.doudou.service.Public} on the interface. For interfaces that are generated.
     */
    public Routes asPublic() {
        return withEach(Route::asPublic);
    }

    /**
     * Returns a copy in which one more route is reachable through the gateway.
     *
     * @param name as shown in the route table, such as {@code SayHello}
     * @throws IllegalArgumentException when no route has that name
     */
    public Routes asPublic(String name) {
        var names = list.stream().map(Route::name).toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "%s has no route named %s: use one of %s".formatted(service, name, names));
        }
        return withEach(each -> each.name().equals(name) ? each.asPublic() : each);
    }

    /**
     * Returns a copy that translates validation messages into the caller's language, using the
     * bundle {@code ValidationMessages}.
     */
    public Routes translated() {
        return filtered(new Translation(resources));
    }

    /**
     * Returns a copy that refuses a typed call with a value which its method lacks. Applications do
     * this for all routes.
     */
    public Routes refusingUnknownValues() {
        return withEach(new KnownValues(contract)::addTo);
    }

    /** Returns a copy with another service name. */
    public Routes named(String name) {
        return new Routes(name, contract, list, resources, shapes, errors, version);
    }

    /**
     * Returns a copy that loads the interface's resources with {@code resourceLoader}. Needed when
     * its Java module does not open the package.
     *
     * @param resourceLoader opens a file by its name, or gives null: {@code
     *     UserService.class::getResourceAsStream}, written in that module
     */
    public Routes documented(Function<String, @Nullable InputStream> resourceLoader) {
        return new Routes(service, contract, list, resourceLoader, shapes, errors, version);
    }

    /**
     * Returns a copy with message descriptors, which encodings other than JSON need.
     *
     * @param shapes the message descriptors; created when such a call comes
     */
    public Routes shaped(Supplier<ServiceShapes> shapes) {
        return new Routes(service, contract, list, resources, shapes, errors, version);
    }

    /**
     * Returns a copy that also uses {@link io.doudou.codec.binary.Encodings#ofRoutes} for callers
     * that name its media type in {@code Accept} or {@code Content-Type}. Applications do this for
     * all routes.
     */
    public Routes inChosenEncoding() {
        return withEach(
                route -> BinaryBodies.addTo(EncodingNegotiation.addTo(route, shapes), shapes));
    }

    /** Returns a copy that writes errors in this format instead of problem documents. */
    public Routes errors(ErrorForm<?> form) {
        return new Routes(service, contract, list, resources, shapes, form, version);
    }

    /**
     * Returns a copy that is one of several versions at the same paths.
     *
     * @param header the header with which requests select the version
     */
    public Routes version(String header, String value) {
        return new Routes(
                service,
                contract,
                list,
                resources,
                shapes,
                errors,
                Optional.of(new Version(header, value)));
    }

    /** The version of these routes; empty when there is only one. */
    public Optional<Version> version() {
        return version;
    }

    /**
     * A version of an interface.
     *
     * @param header the header with which requests select it
     */
    public record Version(String header, String value) {}

    /** The format of errors; empty: problem documents. */
    public Optional<ErrorForm<?>> errors() {
        return Optional.ofNullable(errors);
    }

    public String service() {
        return service;
    }

    public Class<?> contract() {
        return contract;
    }

    public List<Route> list() {
        return list;
    }

    /** The message descriptors of the procedures; empty if none were given. */
    public Supplier<ServiceShapes> shapes() {
        return shapes;
    }

    /**
     * Opens the document beside the interface.
     *
     * @param suffix the end of the file name, after that of the interface: {@code .openapi.json}
     */
    public Optional<InputStream> document(String suffix) {
        return Optional.ofNullable(resources.apply(contract.getSimpleName() + suffix));
    }

    Routes withEach(UnaryOperator<Route> change) {
        var changed = list.stream().map(change).toList();
        return new Routes(service, contract, changed, resources, shapes, errors, version);
    }
}
