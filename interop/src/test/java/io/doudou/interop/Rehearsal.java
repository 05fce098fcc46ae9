package io.doudou.interop;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.Terms;

/** Does once what most programs of these tests do: it serves, looks up, calls and publishes. */
final class Rehearsal {

    private Rehearsal() {}

    public static void main(String[] arguments) {
        try (var application = Application.from(arguments).serve(GreeterNode.greeter()).start()) {
            application.broker().subscribe("heard", _ -> {}, Terms.alone());
            application.broker().publish("heard", Message.of("hello"));
            GreeterNode.hello(application.client("greeter"), "nobody");
        }
    }
}
