package io.doudou.gateway.forward;

import io.doudou.http.ClientOptions;
import io.doudou.http.Front;
import io.doudou.http.HttpOptions;
import io.doudou.http.Opened;
import io.doudou.option.Settings;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

import java.time.Duration;
import java.util.HashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Puts a gateway with the same settings before each server of a test class. */
public final class ThroughGateway
        implements BeforeAllCallback,
                TestInstancePreConstructCallback,
                AfterEachCallback,
                AfterAllCallback {

    private final Opened ofClass = new Opened();
    private final Opened ofTest = new Opened();
    private final AtomicBoolean isUsed = new AtomicBoolean();

    @Override
    public void beforeAll(ExtensionContext context) {
        Front.CURRENT.set(front(ofClass));
    }

    @Override
    public void preConstructTestInstance(
            TestInstanceFactoryContext factory, ExtensionContext context) {
        Front.CURRENT.set(front(ofTest));
    }

    private Front front(Opened opened) {
        var gateways = new HashMap<String, String>();
        return (address, settings, clock) ->
                gateways.computeIfAbsent(
                        address,
                        _ -> {
                            isUsed.set(true);
                            var gateway = new BareGateway(ofGateway(settings), clock, address);
                            opened.add(gateway.application());
                            return gateway.start().address();
                        });
    }

    /** It trusts the server's certificate, and the tests with their deadlines. */
    private static Settings ofGateway(Settings server) {
        return server.with(HttpOptions.GRACE_TIMEOUT, Duration.ofMillis(1))
                .with(HttpOptions.TRUSTED_PROXIES, "127.0.0.1")
                .with(ClientOptions.TRUST, server.get(HttpOptions.TLS_CERTIFICATE));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        ofTest.close();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Front.CURRENT.remove();
        ofClass.close();
        if (!isUsed.get()) {
            throw new AssertionError("no server of this class has asked for its front");
        }
    }
}
