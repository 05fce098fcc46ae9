package io.doudou.redis.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;

/** Builds one command with its arguments. Not thread-safe. */
public final class Command {

    private static final byte[] CRLF = {'\r', '\n'};

    private final List<byte[]> arguments = new ArrayList<>();

    private Command() {}

    /** Creates a command from its name and its first arguments. */
    public static Command of(String... arguments) {
        var command = new Command();
        for (var argument : arguments) {
            command.add(argument);
        }
        return command;
    }

    /** Appends an argument. */
    public Command add(String argument) {
        return add(argument.getBytes(UTF_8));
    }

    /** Appends an argument. */
    public Command add(long number) {
        return add(Long.toString(number));
    }

    /** Appends an argument without copying it. */
    public Command add(byte[] argument) {
        arguments.add(argument);
        return this;
    }

    /** Appends arguments. */
    public Command addAll(Iterable<String> more) {
        more.forEach(this::add);
        return this;
    }

    /** The command name, for error messages. */
    String name() {
        return new String(arguments.getFirst(), UTF_8);
    }

    /** The first key, by which a cluster finds the node. */
    byte[] key() {
        int index =
                switch (name()) {
                    case "EVAL", "EVALSHA" -> 3;
                    case "XINFO", "XGROUP" -> 2;
                    case "XREADGROUP" -> arguments.size() - 2;
                    default -> 1;
                };
        return arguments.get(Math.min(index, arguments.size() - 1));
    }

    /** Encodes the command as a RESP array of bulk strings. */
    void write(Bytes out) {
        out.write('*');
        out.write(Integer.toString(arguments.size()).getBytes(UTF_8));
        out.write(CRLF);
        for (var argument : arguments) {
            out.write('$');
            out.write(Integer.toString(argument.length).getBytes(UTF_8));
            out.write(CRLF);
            out.write(argument);
            out.write(CRLF);
        }
    }
}
