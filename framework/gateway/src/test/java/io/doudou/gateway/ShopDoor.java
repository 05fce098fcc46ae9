package io.doudou.gateway;

import io.doudou.app.Application;
import io.doudou.service.Errors;

import java.util.Optional;

/** The class of a gateway with the company's form of errors. */
@Errors(GatewayInTestSystemTest.ShopError.class)
final class ShopDoor {

    private ShopDoor() {}

    static Application open(Application app) {
        return Gateway.on(app).authenticate(_ -> Optional.empty());
    }
}
