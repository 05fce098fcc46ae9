package io.doudou.gateway.program;

import io.doudou.app.Application;
import io.doudou.gateway.Gateway;

/** The program that {@code doudou gateway} runs. */
public final class GatewayMain {

    private GatewayMain() {}

    public static void main(String[] arguments) {
        var application = Application.from(arguments);
        Gateway.on(application).run();
    }
}
