package io.doudou.interop;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;

import java.nio.file.Path;
import java.util.Map;

/** Does once what most programs of these tests do: it joins, serves, calls and publishes. */
final class Rehearsal {

    private Rehearsal() {}

    public static void main(String[] arguments) {
        var port = "" + FreePort.find();
        try (var node = member(arguments, Map.of("GDD_MEM_PORT", port))) {
            var address = node.serve(GreeterNode.greeter()).start().address();
            node.broker().subscribe("heard", _ -> {}, SubscriptionOptions.defaults());
            node.broker().publish("heard", Message.of("hello"));
            call(arguments, "127.0.0.1:" + port, address);
            call(arguments, "127.0.0.1:" + port, address.replace("http:", "mucp:"));
        }
    }

    private static void call(String[] arguments, String seed, String address) {
        var settings = Map.of("GDD_MEM_PORT", "0", "GDD_MEM_SEED", seed, "GREETER", address);
        try (var caller = member(arguments, settings).start()) {
            GreeterNode.hello(caller.client("greeter"), "nobody");
        }
    }

    private static Application member(String[] arguments, Map<String, String> environment) {
        return Application.with(Settings.load(arguments, environment, Path.of("target")));
    }
}
