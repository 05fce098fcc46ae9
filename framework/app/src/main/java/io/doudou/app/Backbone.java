package io.doudou.app;

import io.doudou.api.Api;
import io.doudou.broker.Broker;
import io.doudou.registry.Registry;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;

/**
 * A registry, broker and transport in memory that several applications in one process share: for
 * tests of several services together, without a port and without a network.
 *
 * <pre>{@code
 * try (var backbone = Backbone.inMemory();
 *         var users = Application.with(settings, backbone).serve(usersRoutes).start();
 *         var orders = Application.with(settings, backbone)) {
 *     var client = UserServiceClient.of(orders.client("usersvc"));
 * }
 * }</pre>
 *
 * <p>The test that creates it also closes it, after the applications.
 *
 * @deprecated use {@link TestSystem}, which also gives each service its database and its login
 */
@Deprecated
@Api
public record Backbone(Registry registry, Broker broker, Transport transport)
        implements AutoCloseable {

    /** A new backbone in the memory of this process. */
    public static Backbone inMemory() {
        var memory = SharedMemory.create(Ticker.system());
        return new Backbone(memory.registry(), memory.broker(), memory.transport());
    }

    SharedMemory shared() {
        return new SharedMemory(registry, broker, transport);
    }

    @Override
    public void close() {
        shared().close();
    }
}
