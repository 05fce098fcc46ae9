package io.doudou.redis.wire;

import io.doudou.fault.Unreachable;
import io.doudou.redis.option.Address;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A connection to a Redis server: sends commands, and reads their replies in the same order. Used
 * by one thread at a time; {@link #close} may be called by any thread, and ends a wait. Unusable
 * after an {@link IOException}.
 */
public final class Connection implements AutoCloseable {

    /** The kernel takes so much without waiting for the server. */
    private static final int BUFFERED_BYTES = 8 << 10;

    /**
     * Writing gets the timeout once more for each of these, so that a slow network is no failure.
     */
    private static final int BYTES_PER_TIMEOUT = 1 << 20;

    private static final Duration PING_INTERVAL = Duration.ofSeconds(5);

    private final Server server;
    private final Address address;
    private final Socket socket;
    private final RespReader in;
    private final Bytes out = new Bytes();

    private Connection(Server server, Address address, Socket socket) throws IOException {
        this.address = address;
        this.server = server;
        this.socket = socket;
        this.in = new RespReader(socket.getInputStream());
    }

    /**
     * Connects, and sends only the necessary commands: AUTH if there is a password, SELECT if there
     * is a database, and PING.
     *
     * @throws Refusal when the server rejects the login
     */
    static Connection open(Server server, Address address) throws IOException {
        var connection = new Connection(server, address, server.connect(address));
        try {
            var commands = handshake(server, address);
            requireAll(server, commands, connection.execute(commands));
            return connection;
        } catch (IOException | RuntimeException failure) {
            connection.close();
            throw failure;
        }
    }

    /** Credentials in an address take precedence over the settings. */
    private static List<Command> handshake(Server server, Address address) {
        var commands = new ArrayList<Command>();
        var password = server.password().get();
        if (!address.password().isEmpty()) {
            commands.add(login(address.user(), address.password()));
        } else if (!password.isEmpty()) {
            commands.add(login(server.user(), password));
        }
        var database = address.database() > 0 ? address.database() : server.database();
        if (database > 0) {
            commands.add(Command.of("SELECT").add(database));
        }
        commands.add(Command.of("PING"));
        return commands;
    }

    private static Command login(String user, String password) {
        return user.isEmpty() ? Command.of("AUTH", password) : Command.of("AUTH", user, password);
    }

    /** Like {@link #open}, but empty when the server is a replica. */
    static Optional<Connection> openPrimary(Server server, Address address) throws IOException {
        var connection = open(server, address);
        var isPrimary = false;
        try {
            isPrimary = !connection.isReplica();
            return isPrimary ? Optional.of(connection) : Optional.empty();
        } finally {
            if (!isPrimary) {
                connection.close();
            }
        }
    }

    /** Asks with HELLO, which every user may send, unlike ROLE and INFO. */
    private boolean isReplica() throws IOException {
        var reply = execute(List.of(Command.of("HELLO", "2"))).getFirst();
        var role = reply instanceof Reply.ArrayReply ? reply.map().get("role") : null;
        return role != null && role.text().equals("replica");
    }

    Address address() {
        return address;
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    /** Pipelines the commands and returns their replies, including error replies. */
    public List<Reply> execute(List<Command> commands) throws IOException {
        send(commands);
        var replies = new ArrayList<Reply>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            replies.add(in.read());
        }
        return replies;
    }

    /** Sends commands whose replies are read later, or never. */
    public void send(List<Command> commands) throws IOException {
        commands.forEach(command -> command.write(out));
        if (out.length() <= BUFFERED_BYTES) {
            out.sendTo(socket.getOutputStream());
        } else {
            sendInTime();
        }
    }

    /** A socket's timeout applies only to reading. */
    private void sendInTime() throws IOException {
        var sent = new CompletableFuture<Boolean>();
        long millis = (1L + Math.ceilDiv(out.length(), BYTES_PER_TIMEOUT)) * server.timeoutMillis();
        var _ =
                sent.orTimeout(millis, TimeUnit.MILLISECONDS)
                        .exceptionally(_ -> {
                            Thread.startVirtualThread(this::abort);
                            return false;
                        });
        try {
            out.sendTo(socket.getOutputStream());
        } catch (IOException failure) {
            throw sent.isDone() ? new IOException("Write timed out", failure) : failure;
        } finally {
            sent.complete(true);
        }
    }

    private void abort() {
        try (socket) {
            // Otherwise TLS waits for the blocked write, to send its closing alert.
            socket.setSoLinger(true, 0);
        } catch (IOException alreadyBroken) {
            // The write fails either way.
        }
    }

    /** Waits for the next message of a channel, as long as the server responds to pings. */
    public void awaitMessage() throws IOException {
        while (true) {
            try {
                read((int) PING_INTERVAL.toMillis());
                return;
            } catch (SocketTimeoutException quiet) {
                var reply = execute(List.of(Command.of("PING"))).getFirst();
                if (reply instanceof Reply.ArrayReply
                        && !reply.list().getFirst().text().equals("pong")) {
                    return;
                }
            }
        }
    }

    /**
     * Waits for the reply to a command that may block.
     *
     * @param blocking the blocking time, to which the normal reply timeout is added
     */
    public Reply await(Duration blocking) throws IOException {
        return read(Math.addExact(server.timeoutMillis(), (int) blocking.toMillis()));
    }

    private Reply read(int timeoutMillis) throws IOException {
        socket.setSoTimeout(timeoutMillis);
        try {
            return in.read();
        } finally {
            restore(server.timeoutMillis());
        }
    }

    private void restore(int timeout) throws IOException {
        if (!socket.isClosed()) {
            socket.setSoTimeout(timeout);
        }
    }

    /** Throws the first error reply. */
    static void requireAll(Server server, List<Command> commands, List<Reply> replies) {
        for (int i = 0; i < replies.size(); i++) {
            require(server, commands.get(i).name(), replies.get(i));
        }
    }

    /**
     * Returns the reply unless it is an error.
     *
     * @throws Refusal when the server rejected the command
     * @throws Unreachable when the error is temporary
     */
    static Reply require(Server server, String command, Reply reply) {
        if (reply instanceof Reply.Failure failure) {
            throw Refusal.of(server, command, failure.text());
        }
        return reply;
    }

    /** Whether the server still responds. */
    boolean isAlive() {
        try {
            return !(execute(List.of(Command.of("PING"))).getFirst() instanceof Reply.Failure);
        } catch (IOException broken) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // The connection is unusable either way.
        }
    }
}
