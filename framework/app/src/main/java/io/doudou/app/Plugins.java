package io.doudou.app;

import io.doudou.broker.Broker;
import io.doudou.codec.Codec;
import io.doudou.codec.Codecs;
import io.doudou.codec.binary.Encodings;
import io.doudou.health.warm.Training;
import io.doudou.http.AccessOptions;
import io.doudou.http.ClientOptions;
import io.doudou.http.HttpOptions;
import io.doudou.http.Tracing;
import io.doudou.http.client.CallProtocols;
import io.doudou.http.client.Discovery;
import io.doudou.http.loop.Engine;
import io.doudou.http.loop.RetiredOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.plugin.BrokerPlugin;
import io.doudou.plugin.CodecPlugin;
import io.doudou.plugin.Plugin;
import io.doudou.plugin.PluginOptions;
import io.doudou.plugin.ProtocolPlugin;
import io.doudou.plugin.RegistryPlugin;
import io.doudou.plugin.TransportPlugin;
import io.doudou.registry.Registry;
import io.doudou.release.ProjectDefaults;
import io.doudou.system.SystemOptions;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All plugins on the class path, found once for an application. Opens those that the settings name,
 * which the caller closes. A name that no plugin has is an {@link IllegalArgumentException} that
 * lists the known names.
 *
 * @param search registries, brokers, transports and codecs
 * @param tracing the recorder of spans, if there is one
 * @param extensions other additions to applications
 * @param programOptions options of the program itself
 */
record Plugins(
        ManagementExtensions managementExtensions,
        PluginSearch search,
        Optional<Tracing> tracing,
        List<Extension> extensions,
        List<Option<?>> programOptions) {

    /** The name of the built-in in-memory implementation. */
    static final String MEMORY = "memory";

    /** The name of the built-in broker that needs only a registry. */
    private static final String HTTP = "http";

    /** The registry of {@code GDD_MODE=micro}. */
    private static final String GOSSIP = "gossip";

    private static final String MICRO = "micro";

    /**
     * Finds all plugins.
     *
     * @throws IllegalArgumentException when an option of the program has the name of another one
     * @throws IllegalStateException when there are jars of several releases
     */
    static Plugins find(Option<?>... programOptions) {
        var conflict = MixedReleases.conflict();
        if (conflict.isPresent()) {
            throw new IllegalStateException(conflict.get());
        }
        var search = PluginSearch.in(loader(), PluginSearch.BUILT_IN);
        var extensions =
                ServiceLoader.load(Extension.class, Extension.class.getClassLoader()).stream()
                        .filter(found -> isOwn(found.type()) || !Training.isEmpty())
                        .map(ServiceLoader.Provider::get)
                        .toList();
        var plugins =
                new Plugins(
                        ManagementExtensions.find(),
                        search,
                        Tracings.find(),
                        extensions,
                        List.of(programOptions));
        plugins.programOptions().forEach(plugins::checkNoClash);
        return plugins;
    }

    private static boolean isOwn(Class<?> type) {
        return type.getName().startsWith("io.doudou.");
    }

    private static ClassLoader loader() {
        var context = Thread.currentThread().getContextClassLoader();
        return context == null ? ClassLoader.getSystemClassLoader() : context;
    }

    private void checkNoClash(Option<?> option) {
        var others = new ArrayList<>(programOptions);
        others.addAll(
                frameworkOptions(prefix ->
                        option.flagName().startsWith(Option.text(prefix, "").flagName())));
        for (var other : others) {
            if (other != option && other.flagName().equals(option.flagName()) && !yields(other)) {
                throw new IllegalArgumentException(
                        "the program's option %s clashes with the existing option %s"
                                .formatted(option.key(), other.key()));
            }
        }
    }

    /** A later release must be free to add options. So only the basic ones insist on their flag. */
    private boolean yields(Option<?> other) {
        return !HelpText.isBasic(other)
                && programOptions.stream().noneMatch(own -> own.key().equals(other.key()));
    }

    /** Every option that the application and its plugins read. */
    List<Option<?>> options() {
        var all = new ArrayList<>(programOptions);
        all.addAll(frameworkOptions());
        return all;
    }

    /** The options that the program itself does not declare, each once. */
    List<Option<?>> frameworkOptions() {
        return frameworkOptions(_ -> true);
    }

    /**
     * The options, without those of plugins for which nothing is set, whose classes stay unloaded.
     */
    List<Option<?>> optionsFor(Settings settings) {
        var all = new ArrayList<>(programOptions);
        all.addAll(
                frameworkOptions(prefix -> prefix.isEmpty() || settings.hasNameStarting(prefix)));
        return all;
    }

    private List<Option<?>> frameworkOptions(Predicate<String> isWantedPrefix) {
        // Plugins of one system share its options.
        var all = new LinkedHashSet<Option<?>>();
        all.add(Settings.ENVIRONMENT);
        all.add(ProjectDefaults.SETTING);
        all.addAll(RetiredOptions.ALL);
        all.add(Engine.LOOPS);
        all.addAll(ApplicationOptions.ALL);
        all.addAll(SystemOptions.ALL);
        all.addAll(HttpOptions.ALL);
        all.addAll(ClientOptions.ALL);
        all.addAll(PluginOptions.ALL);
        all.addAll(AccessOptions.ALL);
        all.addAll(managementExtensions.options());
        for (var extension : extensions) {
            if (isWantedPrefix.test(extension.optionPrefix())) {
                all.addAll(extension.options());
            }
        }
        for (var plugin : search.found()) {
            if (isWantedPrefix.test(plugin.optionPrefix())) {
                all.addAll(plugin.options());
            }
        }
        return List.copyOf(all);
    }

    /** Opens the registry, or a composite if the setting names several. */
    Registry registry(Settings settings) {
        return Discovery.open(settings, name -> registry(name, settings));
    }

    /** Warnings about settings that contradict each other. */
    List<String> warnings(Settings settings) {
        var registry = Discovery.registryName(settings);
        return !isMicro(settings) || List.of(registry.split("\\s*,\\s*")).contains(GOSSIP)
                ? List.of()
                : List.of(
                        "%s is micro, but this program joins no cluster, because %s is \"%s\""
                                .formatted(
                                        ApplicationOptions.MODE.key(),
                                        ApplicationOptions.REGISTRY.key(),
                                        registry));
    }

    private static boolean isMicro(Settings settings) {
        return settings.get(ApplicationOptions.MODE).equalsIgnoreCase(MICRO);
    }

    /** Whether the registry announces this program to other processes. */
    static boolean hasSharedRegistry(Settings settings) {
        return !Discovery.registryName(settings).equals(MEMORY);
    }

    private Registry registry(String name, Settings settings) {
        if (name.equals(MEMORY)) {
            return Registry.inMemory();
        }
        var keys = ApplicationOptions.REGISTRY.key() + " or " + ApplicationOptions.MODE.key();
        return named(RegistryPlugin.class, name, "registry", keys, List.of(MEMORY)).open(settings);
    }

    ChosenBroker broker(
            Settings settings, Supplier<Broker> inMemory, Supplier<ChosenBroker> overHttp) {
        var key = ApplicationOptions.BROKER;
        var builtIn = List.of(MEMORY, HTTP);
        var name = settings.get(key);
        return switch (name) {
            case MEMORY -> ChosenBroker.atFirstUse(inMemory);
            case HTTP -> overHttp.get();
            default ->
                    ChosenBroker.of(
                            named(BrokerPlugin.class, name, "broker", key.key(), builtIn)
                                    .open(settings));
        };
    }

    /** The protocols besides HTTP with JSON, and those of them that the port accepts. */
    Protocols protocols(Settings settings) {
        return Protocols.of(all(ProtocolPlugin.class), settings);
    }

    /** The transport of calls, with the protocols that its callers may use. */
    CallProtocols callProtocols(Settings settings, Protocols protocols) {
        var key = ApplicationOptions.TRANSPORT;
        var builtIn = new ArrayList<>(List.of(CallProtocols.HTTP));
        all(ProtocolPlugin.class).stream()
                .filter(ProtocolPlugin::isTransport)
                .forEach(plugin -> builtIn.add(plugin.name()));
        var name = settings.get(key);
        if (builtIn.contains(name)) {
            return new CallProtocols(name, Optional.empty(), protocols.all());
        }
        var transport =
                named(TransportPlugin.class, name, "transport", key.key(), builtIn).open(settings);
        return new CallProtocols(name, Optional.of(transport), protocols.all());
    }

    /** All codecs. For a media type that several support, that of a plugin is used. */
    Codecs codecs(Settings settings) {
        var list = new ArrayList<Codec>(Encodings.all());
        all(CodecPlugin.class).forEach(plugin -> list.add(plugin.open(settings)));
        var codecs = Codecs.of(list);
        var wanted = settings.get(ClientOptions.RPC_CODEC);
        if (!wanted.equals(Codecs.JSON) && codecs.named(wanted).isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no codec \"%s\" (%s), only %s, %s%s"
                            .formatted(
                                    wanted,
                                    ClientOptions.RPC_CODEC.key(),
                                    Codecs.JSON,
                                    String.join(", ", codecs.names()),
                                    MissingPlugin.codecAdvice(wanted)));
        }
        return codecs;
    }

    /**
     * The plugin that a setting names.
     *
     * @param kind the kind of part, for messages
     * @param keys of the settings that name it
     * @param builtIn the built-in implementations
     */
    private <P extends Plugin> P named(
            Class<P> type, String name, String kind, String keys, List<String> builtIn) {
        for (var plugin : all(type)) {
            if (plugin.name().equals(name)) {
                return plugin;
            }
        }
        var known =
                Stream.concat(builtIn.stream(), all(type).stream().map(Plugin::name))
                        .sorted()
                        .collect(Collectors.joining(", "));
        var advice =
                MissingPlugin.advice(kind, name) + (search.isIncomplete() ? PluginSearch.HINT : "");
        throw new IllegalArgumentException(
                "there is no %s \"%s\" (%s), only %s%s".formatted(kind, name, keys, known, advice));
    }

    private <P extends Plugin> List<P> all(Class<P> kind) {
        return search.found().stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
