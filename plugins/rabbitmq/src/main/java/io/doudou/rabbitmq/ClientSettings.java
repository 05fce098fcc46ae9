package io.doudou.rabbitmq;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ConnectionFactoryConfigurator;
import com.rabbitmq.client.DefaultSaslConfig;

import io.doudou.option.Settings;
import io.doudou.plugin.Trust;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Configures the client library from the settings: login, encryption, timeouts and properties. */
final class ClientSettings {

    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /** The heartbeat interval; a server that is silent for twice as long counts as down. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(10);

    /** How long the server may take for one request, such as creating a queue. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** The library's properties for what the plugin does itself: addresses and reconnecting. */
    private static final Pattern OWN_PROPERTIES =
            Pattern.compile("uri|host|port|(connection|topology)\\.recovery\\..*");

    private ClientSettings() {}

    /**
     * Creates the factory of connections.
     *
     * @param first the address with the scheme, login and virtual host
     * @param name of the library's threads
     * @throws IllegalArgumentException when a setting is wrong
     */
    static ConnectionFactory factory(Settings settings, ServerAddress first, String name) {
        var made = new ConnectionFactory();
        var connectMillis =
                Math.toIntExact(settings.get(RabbitmqOptions.CONNECT_TIMEOUT).toMillis());
        made.setVirtualHost(first.virtualHost());
        made.setAutomaticRecoveryEnabled(false);
        made.setTopologyRecoveryEnabled(false);
        made.setConnectionTimeout(connectMillis);
        made.setHandshakeTimeout(connectMillis);
        made.setShutdownTimeout(Math.toIntExact(CLOSE_TIMEOUT.toMillis()));
        made.setRequestedHeartbeat(Math.toIntExact(HEARTBEAT.toSeconds()));
        made.setChannelRpcTimeout(Math.toIntExact(REQUEST_TIMEOUT.toMillis()));

        made.setThreadFactory(task -> Thread.ofPlatform().daemon().name(name, 0).unstarted(task));
        setLogin(made, settings, first);
        setEncryption(made, settings, first);
        setProperties(made, settings.get(RabbitmqOptions.PROPERTIES));
        var failures = new ConnectionFailures();
        made.setExceptionHandler(failures);
        made.setSocketConfigurator(made.getSocketConfigurator().andThen(failures::opened));
        return made;
    }

    private static void setLogin(ConnectionFactory made, Settings settings, ServerAddress first) {
        var hasLogin = !first.user().isEmpty();
        made.setUsername(hasLogin ? first.user() : settings.get(RabbitmqOptions.USER));
        made.setPassword(hasLogin ? first.password() : settings.get(RabbitmqOptions.PASSWORD));
        made.setSaslConfig(
                switch (settings.get(RabbitmqOptions.MECHANISM)) {
                    case PLAIN -> DefaultSaslConfig.PLAIN;
                    case EXTERNAL -> DefaultSaslConfig.EXTERNAL;
                    case ANONYMOUS -> DefaultSaslConfig.ANONYMOUS;
                });
    }

    private static void setEncryption(
            ConnectionFactory made, Settings settings, ServerAddress first) {
        if (first.isEncrypted()
                || !settings.get(RabbitmqOptions.TRUST).isBlank()
                || !settings.get(RabbitmqOptions.TLS_CERTIFICATE).isBlank()
                || !settings.get(RabbitmqOptions.TLS_KEY).isBlank()) {
            // The context itself verifies the name of the host.
            made.useSslProtocol(
                    Trust.context(
                            settings,
                            RabbitmqOptions.TRUST,
                            RabbitmqOptions.TLS_CERTIFICATE,
                            RabbitmqOptions.TLS_KEY));
        }
    }

    private static void setProperties(ConnectionFactory made, String file) {
        if (file.isBlank()) {
            return;
        }
        try {
            ConnectionFactoryConfigurator.load(made, read(Path.of(file)), "");
        } catch (IOException | RuntimeException unusable) {
            throw new IllegalArgumentException(
                    "%s is \"%s\", but must be a file with properties of RabbitMQ's client: %s"
                            .formatted(RabbitmqOptions.PROPERTIES.key(), file, unusable),
                    unusable);
        }
    }

    /** The properties in a file, whose names may have the library's prefix or not. */
    private static Map<String, String> read(Path file) throws IOException {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        }
        var byName = new TreeMap<String, String>();
        for (var key : properties.stringPropertyNames()) {
            var name = key.replaceFirst("^rabbitmq\\.", "");
            if (OWN_PROPERTIES.matcher(name).matches()) {
                throw new IOException(
                        "remove %s: the plugin connects and reconnects to %s by itself"
                                .formatted(key, RabbitmqOptions.ADDRESS.key()));
            }
            byName.put(name, properties.getProperty(key));
        }
        return byName;
    }
}
