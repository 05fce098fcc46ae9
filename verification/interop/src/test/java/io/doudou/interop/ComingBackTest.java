package io.doudou.interop;

import static io.doudou.testkit.Eventually.eventually;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** A node that is killed and started again gets calls soon, wherever it comes back. */
@Tag("system")
class ComingBackTest {

    private static final String NAMED = "GDD_MEM_NAME=greeter";
    private static final String PORT = "GDD_MEM_PORT=7946";

    @AutoClose private final Site site = new Site();
    private final Site.Host one = site.host().attach("lan", "10.9.0.1/24");
    private final Site.Host two = site.host().attach("lan", "10.9.0.2/24");

    @Test
    void underItsNameAtOtherPorts() {
        var caller = two.call(PORT);
        var before = one.serve(NAMED, "GDD_MEM_SEED=10.9.0.2:7946");
        assertCalled(caller, before);
        before.kill();

        assertCalled(caller, one.serve(NAMED, "GDD_PORT=6061", "GDD_MEM_SEED=10.9.0.2:7946"));
    }

    @Test
    void atItsOwnAddressAfterTheOnlySeedIsGone() {
        var seed = site.host().attach("lan", "10.9.0.3/24").call("GDD_MEM_NAME=seed", PORT);
        // It joins with its first call, which finds no node.
        seed.ready().request("John", "(answer|error)");
        var caller = two.call("GDD_MEM_SEED=10.9.0.3:7946");
        var before = one.serve(PORT, "GDD_MEM_SEED=10.9.0.3:7946");
        assertCalled(caller, before);
        seed.kill();
        before.kill();

        assertCalled(caller, one.serve(PORT, "GDD_PORT=6061", "GDD_MEM_SEED=10.9.0.3:7946"));
    }

    @Test
    void asTheOnlySeedAtANewAddressOfItsHostName() {
        one.withHostsFile("10.9.0.1 seed");
        var seed = one.serve(PORT, "GDD_MEM_SEED=seed:7946");
        var caller = two.withHostsFile("10.9.0.1 seed").call("GDD_MEM_SEED=seed:7946");
        assertCalled(caller, seed);
        seed.kill();

        two.withHostsFile("10.9.0.3 seed");
        var other = site.host().attach("lan", "10.9.0.3/24").withHostsFile("10.9.0.3 seed");
        assertCalled(caller, other.serve(PORT, "GDD_MEM_SEED=seed:7946"));
    }

    /** Calls until one succeeds; how fast that is, other tests check with virtual time. */
    private static void assertCalled(Program caller, Program server) {
        server.ready();
        eventually(() ->
                caller.request("John", "(answer|error)")
                        .equals(List.of("answer", "Hello John of Java")));
    }
}
