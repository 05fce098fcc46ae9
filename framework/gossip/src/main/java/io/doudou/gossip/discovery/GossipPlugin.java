package io.doudou.gossip.discovery;

import io.doudou.api.Internal;
import io.doudou.gossip.GossipOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.RegistryPlugin;
import io.doudou.registry.Registry;

import java.time.InstantSource;
import java.util.List;

/** Adds the registry {@code gossip}, which {@code GDD_MODE=micro} chooses, too. */
@Internal
public final class GossipPlugin implements RegistryPlugin {

    /** For the service loader. */
    public GossipPlugin() {}

    @Override
    public String name() {
        return "gossip";
    }

    @Override
    public String optionPrefix() {
        return "GDD_MEM_";
    }

    @Override
    public List<Option<?>> options() {
        return GossipOptions.ALL;
    }

    @Override
    public Registry open(Settings settings) {
        return new GossipRegistry(settings, InstantSource.system());
    }
}
