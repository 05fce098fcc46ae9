package io.doudou.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;

import io.doudou.option.Settings;
import io.doudou.warning.WarnOnce;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Declares exchanges and queues. Existing ones, such as those of a Go program or of earlier
 * settings, are used unchanged, because the server <a
 * href="https://www.rabbitmq.com/docs/queues#property-equivalence">refuses</a> to redeclare them
 * with other properties. Thread-safe.
 */
final class Topology {

    private static final Logger LOG = System.getLogger(Topology.class.getName());

    private final ServerConnection server;
    private final String exchange;

    /** Keeps notes from being logged twice. */
    private final WarnOnce logged = new WarnOnce();

    Topology(ServerConnection server, Settings settings) {
        this.server = server;
        this.exchange = settings.get(RabbitmqOptions.EXCHANGE);
    }

    /** The exchange that topics and calls share. */
    String exchange() {
        return exchange;
    }

    /** Creates the shared exchange unless it is there. */
    void createExchange() throws IOException {
        createExchange(exchange, BuiltinExchangeType.TOPIC);
    }

    void createExchange(String name, BuiltinExchangeType type) throws IOException {
        create(
                "exchange " + name,
                channel -> channel.exchangeDeclare(name, type, true),
                channel -> channel.exchangeDeclarePassive(name));
    }

    /**
     * Creates a durable queue unless it is there.
     *
     * @return whether it is known to have these arguments
     */
    boolean createQueue(String name, Map<String, Object> arguments) throws IOException {
        return create(
                "queue " + name,
                channel -> channel.queueDeclare(name, true, false, false, arguments),
                channel -> channel.queueDeclarePassive(name));
    }

    private boolean create(String resource, Request declare, Request declarePassive)
            throws IOException {
        try {
            request(declare);
            return true;
        } catch (IOException refused) {
            var code = ServerConnection.replyCode(refused);
            if (code != AMQP.PRECONDITION_FAILED && code != AMQP.ACCESS_REFUSED) {
                throw refused;
            }
            try {
                request(declarePassive);
            } catch (IOException absent) {
                // A server may refuse even the question; then using it will tell.
                if (ServerConnection.replyCode(absent) != AMQP.ACCESS_REFUSED) {
                    throw refused;
                }
            }
            if (code == AMQP.PRECONDITION_FAILED) {
                note("the " + resource + " has other properties, and is used as it is", refused);
            }
            return false;
        }
    }

    /** Whether the server says that it lacks the shared exchange. */
    boolean lacksExchange() throws IOException {
        try {
            request(channel -> channel.exchangeDeclarePassive(exchange));
            return false;
        } catch (IOException failure) {
            var code = ServerConnection.replyCode(failure);
            if (code != AMQP.NOT_FOUND && code != AMQP.ACCESS_REFUSED) {
                throw failure;
            }
            return code == AMQP.NOT_FOUND;
        }
    }

    /** Whether the server says that it has this queue. */
    boolean hasQueue(String name) throws IOException {
        return exists(name).orElse(false);
    }

    /** Whether the server says that it has no such queue. */
    boolean lacksQueue(String name) throws IOException {
        return !exists(name).orElse(true);
    }

    /** Empty when the server refuses the question, which it may even for a user who may consume. */
    private Optional<Boolean> exists(String queue) throws IOException {
        try {
            return Optional.of(length(queue).isPresent());
        } catch (IOException failure) {
            if (ServerConnection.replyCode(failure) != AMQP.ACCESS_REFUSED) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** The number of messages that wait in a queue; empty when there is no such queue. */
    OptionalLong length(String queue) throws IOException {
        var length = new AtomicLong();
        try {
            request(channel -> length.set(channel.messageCount(queue)));
            return OptionalLong.of(length.get());
        } catch (IOException failure) {
            if (!ServerConnection.replyText(failure).startsWith("NOT_FOUND - no queue")) {
                throw failure;
            }
            return OptionalLong.empty();
        }
    }

    /**
     * Binds the queue of a node to the exchange, where go-micro programs publish their calls with
     * the address as the routing key. Without that permission, only Java programs can call the
     * node.
     */
    void bindToCalls(String address) throws IOException {
        ifPermitted(
                "programs of go-micro cannot call this node",
                () -> {
                    createExchange();
                    request(channel ->
                            channel.queueBind(address, exchange, Names.routingKey(address)));
                });
    }

    /**
     * Does something that the user may lack the permission for.
     *
     * @param consequence is logged once if so
     * @return whether it was permitted
     */
    boolean ifPermitted(String consequence, Step step) throws IOException {
        try {
            step.run();
            return true;
        } catch (IOException refused) {
            if (ServerConnection.replyCode(refused) != AMQP.ACCESS_REFUSED) {
                throw refused;
            }
            note(consequence, refused);
            return false;
        }
    }

    private void note(String text, IOException refused) {
        if (logged.isDue(text)) {
            LOG.log(Level.INFO, "{0}: {1}", text, ServerConnection.replyText(refused));
        }
    }

    /** Each request has a channel of its own, because a refusal closes the channel. */
    void request(Request request) throws IOException {
        var channel = server.channel();
        try {
            request.on(channel);
        } catch (ShutdownSignalException broken) {
            throw new IOException(broken);
        } finally {
            closeQuietly(channel);
        }
    }

    static void closeQuietly(Channel channel) {
        try {
            if (channel.isOpen()) {
                channel.close();
            }
        } catch (IOException | TimeoutException | ShutdownSignalException alreadyGone) {
            LOG.log(Level.DEBUG, "a channel was closed before", alreadyGone);
        }
    }

    /** Methods of AMQP on one channel. */
    interface Request {
        void on(Channel channel) throws IOException;
    }

    /** One or more requests. */
    interface Step {
        void run() throws IOException;
    }
}
