package io.doudou.interop;

import static io.doudou.codec.JsonCodec.TEXTS;
import static io.doudou.interop.Commands.report;

import io.doudou.app.Application;
import io.doudou.fault.Fault;
import io.doudou.fault.ServiceException;
import io.doudou.http.Call;
import io.doudou.http.Input;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.stream.Source;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.stream.IntStream;

/**
 * An ordinary Java program whose settings choose the registry: {@code serve} offers the greeter;
 * {@code call} calls it with the name on each input line, and reports {@code answer GREETING} or
 * {@code error WHY}. The line {@code footprint} prints the {@link Footprint}; {@code end}, or the
 * end of the input, stops the program gracefully.
 */
final class GreeterNode {

    private GreeterNode() {}

    public static void main(String[] arguments) throws IOException {
        try (var application = Application.from()) {
            if (arguments[0].equals("serve")) {
                application.serve(greeter());
            }
            application.start();
            report("ready\t" + application.address());
            Commands.readEach(line -> report(execute(application.client("greeter"), line)));
        }
    }

    static Routes greeter() {
        return Routes.of("greeter", GreeterNode.class)
                .route(Procedures.unary("Greeter.Hello", GreeterNode::hello))
                .route(Procedures.serverStream("Greeter.Count", GreeterNode::count))
                .route(Procedures.bidirectional("Greeter.Chat", GreeterNode::chat))
                // Stands in for generated code.
                .documented(GreeterNode.class::getResourceAsStream);
    }

    private static Response hello(Request request) {
        var body = Procedures.body(request, "request", TEXTS);
        return Response.json(TEXTS, greeting("Hello " + body.get("name") + " of Java"));
    }

    /** Streams as many greetings as the name says. */
    static Response count(Request request) {
        var body = Procedures.body(request, "request", TEXTS);
        var numbers = IntStream.rangeClosed(1, Integer.parseInt(body.get("name"))).boxed();
        return Response.items(
                request, TEXTS, Source.of(numbers.map(each -> greeting("" + each)).toList()));
    }

    /** Greets each name; ignores {@code wait}, ends at {@code bye}, and fails at {@code no}. */
    static Response chat(Request request) {
        var names = Input.of(request).items("names", TEXTS);
        Source<Map<String, String>> responses =
                Source.from(sink -> {
                    for (var name : names) {
                        switch (name.getOrDefault("name", "")) {
                            case "bye" -> {
                                return;
                            }
                            case "no" -> throw new Fault(403, "no", "I will not");
                            case "wait" -> {}
                            case String each -> sink.put(greeting("Hello " + each));
                        }
                    }
                });
        return Response.items(request, TEXTS, responses);
    }

    static Map<String, String> greeting(String text) {
        return Map.of("greeting", text);
    }

    /** The greeting for a name. */
    static String hello(ServiceClient greeter, String name) {
        var call =
                Call.of("Hello", "POST", "/hello")
                        .idempotent()
                        .procedure("Greeter.Hello", Passing.BODY)
                        .body("request", TEXTS, Map.of("name", name));
        return greeter.json(call, TEXTS).get("greeting");
    }

    static Call counting(int to) {
        return Procedures.call("Greeter.Count").body("request", TEXTS, Map.of("name", "" + to));
    }

    static Call chatting(Source<Map<String, String>> names) {
        return Procedures.call("Greeter.Chat").items("names", TEXTS, names);
    }

    /** A chat that sends each name as soon as it is in the queue, and never ends. */
    static Call chatting(BlockingQueue<String> names) {
        return chatting(
                Source.from(sink -> {
                    while (true) {
                        sink.put(Map.of("name", names.take()));
                    }
                }));
    }

    private static String execute(ServiceClient greeter, String line) {
        try {
            return line.equals("footprint")
                    ? Footprint.now().line()
                    : "answer\t" + hello(greeter, line);
        } catch (ServiceException failure) {
            return "error\t" + failure.getMessage();
        }
    }
}
