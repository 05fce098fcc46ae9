package io.doudou.interop;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.Settings;
import io.doudou.testkit.Eventually;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Programs of go-micro and of ours find each other in etcd and ZooKeeper, and call each other. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class GoMicroRegistriesTest {

    /** Matches each line that mentions go-micro's gRPC client or server. */
    private static final String PAIR_OF_GRPC = "(?m)^.*\\bgrpc(client|server)\\b.*\\n";

    @RegisterExtension private final MicroCast cast = MicroCast.atAddresses();
    private SystemHost.Kind kind;
    @AutoClose private SystemHost server;

    private void start(SystemHost.Kind wanted) {
        kind = wanted;
        server = SystemHost.start(wanted);
    }

    @ParameterizedTest
    @EnumSource(names = {"ETCD", "ZOOKEEPER"})
    void aProgramOfGoMicroFindsAJavaServiceAndCallsIt(SystemHost.Kind wanted) {
        start(wanted);
        cast.application(settings()).serve(GreeterNode.greeter()).start();
        var lookup = go("lookup").ready();
        lookup.tell("watch greeter");
        lookup.expect("watching\tgreeter");
        var other = cast.application(settings()).serve(GreeterNode.greeter()).start();
        lookup.expect("create\tgreeter-.*");
        other.close();
        lookup.expect("delete\tgreeter-.*");
        lookup.tell("lookup greeter");
        assertThat(lookup.expect("node\t.*"))
                .contains("\tlatest\t", "\"protocol\":\"mucp\"")
                .contains("\"registry\":\"" + kind.registry() + "\"");

        var caller = go("call").ready();
        caller.tell("Greeter.Hello John");
        caller.expect("answer\tHello John of Java");
    }

    @ParameterizedTest
    @EnumSource(names = {"ETCD", "ZOOKEEPER"})
    void aJavaProgramFindsAServiceOfGoMicroAndCallsIt(SystemHost.Kind wanted) throws Exception {
        start(wanted);
        var ready = go("serve").expect("ready\t.*").split("\t");
        var settings = Settings.load(new String[0], settings(), Path.of("target"));
        try (var registry = kind.open(settings);
                var watch = registry.watch("greeter")) {
            var found = Eventually.seen(watch, 1);
            assertThat(found.getFirst().nodes().getFirst().id()).isEqualTo(ready[2]);
            assertThat(found.getFirst().nodes().getFirst().address()).isEqualTo(ready[1]);
            assertThat(found.getFirst().endpoints())
                    .anyMatch(endpoint -> endpoint.name().equals("Greeter.Hello"));
            assertThat(registry.lookup("greeter")).isEqualTo(found);
        }
        var call = Procedures.call("Greeter.Hello").body("request", TEXTS, Map.of("name", "John"));
        var client = cast.application(settings()).client("greeter");
        assertThat(client.json(call, TEXTS)).containsEntry("greeting", "Hello John");
    }

    private Program go(String part) {
        var program = kind == SystemHost.Kind.ETCD ? withEtcd() : withZooKeeper();
        var domain = kind.registry() + ":" + server.address();
        return cast.start(
                kind.registry() + "-" + part,
                List.of(program.program().toString(), part, "-domain", domain));
    }

    /**
     * A program of release 5 without its gRPC client and server: they replace a codec for the whole
     * process, which the etcd client needs.
     */
    private static GoBuild withEtcd() {
        return new GoBuild("micro5-etcd")
                .folder("micro5", source -> source.replaceAll(PAIR_OF_GRPC, ""));
    }

    private static GoBuild withZooKeeper() {
        return new GoBuild("micro5-zookeeper").folder("micro5").folder("zookeeper");
    }

    private Map<String, String> settings() {
        return Map.of("GDD_REGISTRY", kind.registry(), "GDD_REGISTRY_ADDRESS", server.address());
    }
}
