package io.doudou.redis;

import io.doudou.registry.Registry;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.registry.Watch;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.SplittableRandom;

/** Registers with one registry and looks up with another, so that all data pass through Redis. */
record RegistryPair(Registry writer, Registry reader) implements Registry {

    static RegistryPair open(RedisServer server) {
        return new RegistryPair(end(server, 1), end(server, 2));
    }

    private static Registry end(RedisServer server, int seed) {
        return new RedisRegistry(server.settings(), Ticker.system(), new SplittableRandom(seed));
    }

    @Override
    public void register(Service service) {
        writer.register(service);
    }

    @Override
    public void deregister(Service service) {
        writer.deregister(service);
    }

    @Override
    public List<Service> lookup(String name) {
        return reader.lookup(name);
    }

    @Override
    public List<String> list() {
        return reader.list();
    }

    @Override
    public Watch watch(String name) {
        return reader.watch(name);
    }

    @Override
    public Roster roster() {
        return reader.roster();
    }

    @Override
    public void close() {
        writer.close();
        reader.close();
    }
}
