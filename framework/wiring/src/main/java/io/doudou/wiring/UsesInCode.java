package io.doudou.wiring;

import io.doudou.wiring.CallsInCode.Call;
import io.doudou.wiring.CallsInCode.Value;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the methods of Doudou that compiled code calls, and how it calls a few of them. */
public final class UsesInCode {

    private static final String PREFIX = "io.doudou.";
    private static final Value PLAIN_BROKER = new Value("", Set.of("broker"));

    private final Set<String> methods = new HashSet<>();
    private final Set<String> cronsWithoutZone = new TreeSet<>();
    private boolean publishesToBroker;

    /** Adds the classes in a folder, or in the root of a jar. */
    public UsesInCode read(Path classes) throws IOException {
        new CallsInCode(this::read).read(classes);
        return this;
    }

    /**
     * @param method after {@code io.doudou}, such as {@code job.Job.onOneNode}; with {@code /1},
     *     only the one with that number of operands
     */
    public boolean calls(String method) {
        return methods.contains(PREFIX + method);
    }

    /** The cron expressions that get no time zone; the empty string stands for a computed one. */
    public List<String> cronsWithoutZone() {
        return List.copyOf(cronsWithoutZone);
    }

    /** Whether it surely publishes to the application's broker itself, and not to an outbox. */
    public boolean publishesToBroker() {
        return publishesToBroker;
    }

    private Value read(Call call) {
        if (call.owner().startsWith(PREFIX)) {
            var method = call.owner() + "." + call.name();
            methods.addAll(List.of(method, method + "/" + call.operands().size()));
        }
        if (call.is("io.doudou.job.Schedule", "cron") && call.operands().size() == 1) {
            cronsWithoutZone.add(call.operand(0).text());
        }
        if (call.name().matches("publish(er)?") && call.operand(0).equals(PLAIN_BROKER)) {
            publishesToBroker = true;
        }
        return call.is("io.doudou.app.Application", "broker") ? PLAIN_BROKER : Value.UNKNOWN;
    }
}
