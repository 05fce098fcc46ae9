package io.doudou.redis.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** A Lua script, which the server executes atomically and caches by its digest. Immutable. */
public final class Script {

    private final String text;
    private final String digest;

    public Script(String text) {
        this.text = text;
        this.digest = digest(text);
    }

    /** A script that runs other statements first. */
    public Script after(String statements) {
        return new Script(statements + text);
    }

    /**
     * Runs the script.
     *
     * @param keys the script's {@code KEYS}
     * @param arguments the script's {@code ARGV}
     */
    public Reply run(Redis redis, List<String> keys, List<byte[]> arguments) {
        var known = redis.executeUnchecked(command("EVALSHA", digest, keys, arguments));
        if (known instanceof Reply.Failure failure && failure.text().startsWith("NOSCRIPT")) {
            return redis.execute(command("EVAL", text, keys, arguments));
        }
        return redis.require("EVAL", known);
    }

    /** Runs the script, and then a command on the same connection. Returns both replies. */
    public List<Reply> runBefore(
            Command next, Redis redis, List<String> keys, List<byte[]> arguments) {
        var replies =
                redis.sendTogether(List.of(command("EVALSHA", digest, keys, arguments), next));
        if (replies.getFirst() instanceof Reply.Failure failure
                && failure.text().startsWith("NOSCRIPT")) {
            replies = redis.sendTogether(List.of(command("EVAL", text, keys, arguments), next));
        }
        return List.of(redis.require("EVAL", replies.getFirst()), replies.getLast());
    }

    private static Command command(
            String name, String script, List<String> keys, List<byte[]> arguments) {
        var command = Command.of(name, script).add(keys.size()).addAll(keys);
        arguments.forEach(command::add);
        return command;
    }

    /** Redis identifies scripts by SHA-1; this is not a security measure. */
    private static String digest(String text) {
        try {
            var sha1 = MessageDigest.getInstance("SHA-1");
            return HexFormat.of().formatHex(sha1.digest(text.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }
}
