package io.doudou.redis.wire;

import io.doudou.fault.Unreachable;
import io.doudou.redis.option.Address;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * An error reply of the server: the command was not executed, and repeating it will not help. The
 * message has the server, its reply, and what to do.
 */
public final class Refusal extends RuntimeException {

    /**
     * Temporary errors: the server is loading, runs a script, lacks its primary or its replicas, or
     * is out of memory or disk space.
     */
    private static final Set<String> TRANSIENT =
            Set.of(
                    "LOADING",
                    "BUSY",
                    "MASTERDOWN",
                    "CLUSTERDOWN",
                    "TRYAGAIN",
                    "NOREPLICAS",
                    "OOM",
                    "MISCONF");

    /** Finds the error code of a command within a script, as Redis before 7 reports it. */
    private static final Pattern WITHIN_SCRIPT = Pattern.compile("@user_script\\S* -([A-Z]+) ");

    /** An ACL's refusal; within a script, it has the code {@code ERR}. */
    private static final Pattern DENIAL =
            Pattern.compile("NOPERM|ACL failure in script|user executing the script can't");

    private static final Pattern DENIED_COMMAND = Pattern.compile("to run the '([^']+)' command");

    private static final String CHANNEL =
            "allow GDD_REDIS_USER to use the change channel: &gosd:changes, with the value of"
                    + " GDD_REDIS_KEY in place of gosd";

    private static final String SEE_LOG = "see the log of the server";

    private final String code;

    private Refusal(String message, String code) {
        super(message);
        this.code = code;
    }

    /** The exception for an error reply: {@link Unreachable} if it is temporary, else a refusal. */
    static RuntimeException of(Server server, String command, String text) {
        var code = code(text);
        if (server.isCluster() && (code.equals("MOVED") || code.equals("ASK"))) {
            return new Unreachable(
                    "the Redis Cluster at %s is moving a slot: %s".formatted(server.name(), text));
        }
        if (server.isCluster() && code.equals("CROSSSLOT")) {
            return new Refusal(
                    "a Redis Cluster cannot have this name of a topic or GDD_REDIS_KEY: remove its"
                            + " braces",
                    code);
        }
        if (TRANSIENT.contains(code)) {
            return new Unreachable(
                    "redis at %s is not ready: %s; %s"
                            .formatted(server.name(), text, remedy(command, code)));
        }
        var remedy = text.contains("channel") ? CHANNEL : remedy(command, code);
        return new Refusal(
                "redis at %s refuses %s: %s; %s".formatted(server.name(), command, text, remedy),
                code);
    }

    /** The first word of the error reply, such as {@code WRONGTYPE}. */
    public String code() {
        return code;
    }

    /** What the user's ACL lacks, as far as the server tells; empty for any other refusal. */
    public Optional<String> missingRight() {
        var text = String.valueOf(getMessage());
        if (!DENIAL.matcher(text).find()) {
            return Optional.empty();
        }
        var command = DENIED_COMMAND.matcher(text);
        if (command.find()) {
            return Optional.of("+" + command.group(1));
        }
        return Optional.of(
                text.contains("to run") || text.contains("can't run")
                        ? "to a command of Doudou's scripts"
                        : "to the keys");
    }

    /** The exception for a Sentinel that refuses something because of a setting. */
    static Refusal bySentinel(Address sentinel, String what, String setting) {
        return new Refusal(
                "the Sentinel at %s refuses %s; see %s".formatted(sentinel, what, setting), "ERR");
    }

    /** Whether a reply says that the server is a replica, and so has not executed a write. */
    static boolean isFromReplica(Reply reply) {
        return reply instanceof Reply.Failure failure && code(failure.text()).equals("READONLY");
    }

    private static String code(String text) {
        var within = WITHIN_SCRIPT.matcher(text);
        if (within.find()) {
            return within.group(1);
        }
        int space = text.indexOf(' ');
        return space < 0 ? text : text.substring(0, space);
    }

    private static String remedy(String command, String code) {
        return switch (command.equals("AUTH") ? "WRONGPASS" : code) {
            case "NOAUTH", "WRONGPASS" -> "see GDD_REDIS_USER and GDD_REDIS_PASSWORD";
            case "NOPERM" -> "allow GDD_REDIS_USER to use this command and key";
            case "READONLY" -> "it is a replica: add its primary to GDD_REDIS_ADDRESS";
            case "WRONGTYPE" ->
                    "the key holds another type: rename it, or choose another GDD_REDIS_DATABASE or"
                            + " GDD_REDIS_KEY";
            case "DENIED" ->
                    "the server runs in protected mode: give it a password or an address"
                            + " to listen on";
            case "MOVED", "CROSSSLOT" ->
                    "it is part of a Redis Cluster: run doudou add redis-cluster, which sets"
                            + " GDD_REDIS_CLUSTER=true";
            case "ERR" -> command.equals("CLUSTER") ? "check GDD_REDIS_CLUSTER" : SEE_LOG;
            case "OOM" -> "its memory is full: see maxmemory in its configuration";
            case "MISCONF" -> "it cannot write to its disk: see its log";
            case "NOREPLICAS" -> "it has too few replicas: see min-replicas-to-write";
            default -> SEE_LOG;
        };
    }
}
