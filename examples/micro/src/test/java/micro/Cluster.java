package micro;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.app.Application;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Applications of this process that find each other by gossip, on loopback. */
public final class Cluster implements AutoCloseable {

    private final int seed = FreePort.find();
    private final Deque<Application> members = new ArrayDeque<>();

    /** One more application, not started. */
    public Application join(String... more) {
        var first = members.isEmpty();
        var arguments = new ArrayList<>(List.of("--host", "127.0.0.1", "--port", "0"));
        arguments.addAll(List.of("--mode", "micro", "--mem-name", "node-" + members.size()));
        arguments.addAll(List.of("--mem-bind", "127.0.0.1", "--mem-host", "127.0.0.1"));
        // This profile probes slowly, so that a busy machine makes no node suspect.
        arguments.addAll(List.of("--mem-profile", "wan"));
        arguments.addAll(List.of("--mem-port", first ? "" + seed : "0"));
        arguments.addAll(first ? List.of() : List.of("--mem-seed", "127.0.0.1:" + seed));
        arguments.addAll(Arrays.asList(more));
        var member =
                Application.with(
                        Settings.load(arguments.toArray(String[]::new), Map.of(), Path.of("")));
        members.push(member);
        return member;
    }

    /** Calls until {@code count} different nodes have responded, and returns them. */
    public static List<String> nodes(int count, Supplier<String> call) {
        var found = new TreeSet<String>();
        eventually(() -> {
            try {
                found.add(call.get());
            } catch (Unreachable notYet) {
                return false;
            }
            return found.size() == count;
        });
        return List.copyOf(found);
    }

    @Override
    public void close() {
        members.forEach(Application::close);
    }
}
