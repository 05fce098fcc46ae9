package io.doudou.plugin;

import io.doudou.api.Spi;
import io.doudou.option.Option;

import java.util.List;

/** Connects an external system, such as a registry. Found by name through the service loader. */
@Spi
public sealed interface Plugin
        permits BrokerPlugin,
                CodecPlugin,
                ProtocolPlugin,
                RegistryPlugin,
                ResourcePlugin,
                TransportPlugin {

    /** The name used in settings, such as {@code consul}. */
    String name();

    /**
     * The options that it reads besides {@link PluginOptions}, for configuration pages and warnings
     * about misspelt names.
     */
    default List<Option<?>> options() {
        return List.of();
    }

    /**
     * The prefix of the names of all its {@link #options}; empty by default. A start loads the
     * options only if such a name is set.
     */
    default String optionPrefix() {
        return "";
    }
}
