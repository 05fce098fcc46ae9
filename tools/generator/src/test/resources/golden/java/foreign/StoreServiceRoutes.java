package foreign;

import io.doudou.codec.Scalar;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/** Serves {@link StoreService}: a route for each of its methods. */
@Generated("io.doudou.generator")
@io.doudou.api.Generated
@NullUnmarked
public final class StoreServiceRoutes {

    private final StoreService service;

    private StoreServiceRoutes(StoreService service) {
        this.service = service;
    }

    /** The routes that call {@code service}. */
    public static Routes of(StoreService service) {
        var routes = new StoreServiceRoutes(service);
        return Routes.of("storesvc", StoreService.class)
                .documented(StoreService.class::getResourceAsStream)
                .shaped(StoreServiceShapes::shapes)
                .route(Route.of("Rename", "POST", "/items/{id}", routes::rename))
                .route(
                        Route.of("Order", "POST", "/orders", routes::order)
                                .consuming(MediaType.FORM)
                                .procedure("StoreService.Order", Passing.NAMED))
                .route(
                        Route.of("Owner", "POST", "/owners", routes::owner)
                                .consuming(MediaType.JSON)
                                .procedure("StoreService.Owner", Passing.BODY))
                .route(
                        Route.of("Labels", "POST", "/labels", routes::labels)
                                .consuming(MediaType.JSON))
                .route(Route.of("Items", "GET", "/items", routes::items));
    }

    private Response rename(Request request) {
        var input = Input.of(request);
        var id = input.path("id").required(Scalar.LONG);
        var newName = input.query("new-name").required(Scalar.STRING);
        var level = input.query("level").optional(StoreServiceJson.LEVEL_SCALAR);
        input.throwIfInvalid();
        return Response.json(request, StoreServiceJson.ITEM, service.rename(id, newName, level));
    }

    private Response order(Request request) {
        var input = Input.of(request);
        var itemId = input.form("item-id").required(Scalar.LONG);
        var express = input.form("express").required(Scalar.BOOLEAN);
        input.throwIfInvalid();
        return Response.json(request, StoreServiceJson.STRING, service.order(itemId, express));
    }

    private Response owner(Request request) {
        var input = Input.of(request);
        var owner = input.body("owner", StoreServiceJson.OWNER);
        input.throwIfInvalid();
        return Response.json(request, StoreServiceJson.OWNER, service.owner(owner));
    }

    private Response labels(Request request) {
        var input = Input.of(request);
        var labels = input.body("labels", StoreServiceJson.MAP_OF_NULLABLE_ANYTHING);
        input.throwIfInvalid();
        return Response.json(
                request, StoreServiceJson.MAP_OF_NULLABLE_ANYTHING, service.labels(labels));
    }

    private Response items(Request request) {
        var input = Input.of(request);
        var level = input.query("level").optional(StoreServiceJson.LEVEL_SCALAR);
        input.throwIfInvalid();
        return Response.json(request, StoreServiceJson.LIST_OF_ITEM, service.items(level));
    }
}
