package io.doudou.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import static java.util.stream.Collectors.joining;

import io.doudou.http.ServiceClient;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Calls services on Spring Boot, FastAPI and NestJS through clients that are generated from the
 * documents that they serve. The calls and their assertions are in the resources {@code
 * *Calls.java}, because they compile only with those clients; each public method there is one test.
 */
@Tag("system")
@Isolated("the compiler pauses the JVM, which other tests would take for a failed node")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RealServersTest {

    private static final Pattern PORT =
            Pattern.compile("(?:on http://127\\.0\\.0\\.1:|started on port )(\\d+)\\s");

    private static final Pattern RECEIVED = Pattern.compile("\\breceived (.*)");

    private static final int START_MINUTES_MAX = 5;

    @TempDir private Path folder;
    @AutoClose private final ServerProcess server = new ServerProcess("shop");
    @AutoClose private GeneratedClient client;

    @TestFactory
    Stream<DynamicTest> springBoot() throws Exception {
        return calls("springdoc-shop", "/v3/api-docs", "SpringCalls");
    }

    @TestFactory
    Stream<DynamicTest> fastApi() throws Exception {
        return calls("fastapi-shop", "/openapi.json", "FastApiCalls");
    }

    @TestFactory
    Stream<DynamicTest> nestJs() throws Exception {
        return calls("nestjs-shop", "/api-json", "NestCalls");
    }

    private Stream<DynamicTest> calls(String program, String documentPath, String caller)
            throws Exception {
        var address = start(program);
        var document = folder.resolve("shop.json");
        // Not by the generator, whose time limit a server that is still warming up could exceed.
        try (var in = URI.create(address + documentPath).toURL().openStream()) {
            Files.copy(in, document);
        }
        var source = Path.of(getClass().getResource(caller + ".java").toURI());
        client = new GeneratedClient(document.toUri(), address, folder, source);
        var type = client.load("caller." + caller);
        var tests =
                Stream.of(type.getDeclaredMethods())
                        .filter(method -> Modifier.isPublic(method.getModifiers()))
                        .sorted(Comparator.comparing(Method::getName))
                        .toList();
        assertThat(tests).isNotEmpty();
        return tests.stream().map(method -> dynamicTest(method.getName(), () -> run(method)));
    }

    private String start(String program) {
        server.begin(List.of(new RequiredTool(program, "dev/tools").require().toString()));
        // Each wait lasts a minute at most, which a JVM on a busy machine can exceed.
        for (int minute = 1; !PORT.matcher(server.log()).find(); minute++) {
            try {
                server.await(() -> PORT.matcher(server.log()).find());
            } catch (AssertionError notReady) {
                if (minute == START_MINUTES_MAX) {
                    throw notReady;
                }
            }
        }
        return "http://127.0.0.1:"
                + PORT.matcher(server.log()).results().findFirst().orElseThrow().group(1);
    }

    private void run(Method test) throws Throwable {
        int before = server.log().length();
        // Handlers print their arguments before they respond.
        Supplier<String> received =
                () ->
                        RECEIVED.matcher(server.log().substring(before))
                                .results()
                                .map(each -> each.group(1))
                                .collect(joining("\n"));
        var caller =
                test.getDeclaringClass()
                        .getConstructor(ServiceClient.class, Supplier.class)
                        .newInstance(client.connection(), received);
        try {
            test.invoke(caller);
        } catch (InvocationTargetException failure) {
            throw failure.getCause();
        }
    }
}
