package io.doudou.testkit;

import io.doudou.api.Api;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.testkit.process.Processes;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * One page of a real browser, headless Chromium, driven over the DevTools protocol. Not
 * thread-safe; all methods block until the browser responds.
 *
 * <pre>{@code
 * try (var browser = Browser.open(folder)) {
 *     browser.open(app.address() + "/");
 *     browser.click("#search");
 *     browser.await("document.querySelectorAll('.book').length === 2");
 *     assertThat(browser.problems()).isEmpty();
 * }
 * }</pre>
 */
@Api
public final class Browser implements AutoCloseable {

    private static final TreeParser PARSER = TreeParser.lenient();

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** The errors with which the browser ends a script when it replaces the page. */
    private static final Pattern NAVIGATED =
            Pattern.compile("target navigated|context was destroyed|Cannot find .*context");

    private static final Map<String, Integer> KEY_CODES =
            Map.of(
                    "Tab", 9,
                    "Enter", 13,
                    "Escape", 27,
                    "ArrowLeft", 37,
                    "ArrowUp", 38,
                    "ArrowRight", 39,
                    "ArrowDown", 40);

    private final Ticker time = Ticker.system();
    private final HttpClient client = HttpClient.newHttpClient();
    private final AtomicInteger commands = new AtomicInteger();
    private final Map<Integer, CompletableFuture<Json>> pendingResponses =
            new ConcurrentHashMap<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final Process process;
    private final WebSocket socket;
    private final String session;

    private Browser(Path folder) throws Exception {
        process = start(folder);
        socket =
                client.newWebSocketBuilder()
                        .buildAsync(endpoint(folder), new Listener())
                        .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        var target =
                send("", "Target.createTarget", "{\"url\":\"about:blank\"}").at("targetId").text();
        var attachment = "{\"flatten\":true,\"targetId\":\"" + target + "\"}";
        session = send("", "Target.attachToTarget", attachment).at("sessionId").text();
        send(session, "Runtime.enable", "{}");
        send(session, "Log.enable", "{}");
    }

    /**
     * A new browser that keeps its files in {@code folder}, which should be empty. The test is
     * skipped where no browser is installed; with {@code CI=true} it fails.
     */
    public static Browser open(Path folder) throws Exception {
        return new Browser(folder);
    }

    private static Process start(Path folder) throws IOException {
        var program = RequiredTool.BROWSER.require().toString();
        return new ProcessBuilder(
                        program,
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--window-size=1280,1400",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + folder,
                        "about:blank")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private URI endpoint(Path folder) throws Exception {
        var file = folder.resolve("DevToolsActivePort");
        await(() -> Files.exists(file) && Files.readAllLines(file).size() == 2, "the browser");
        var lines = Files.readAllLines(file);
        return URI.create("ws://127.0.0.1:" + lines.get(0) + lines.get(1));
    }

    /**
     * Opens an address.
     *
     * @throws AssertionError when the page cannot be loaded, saying why
     */
    public void open(String address) throws Exception {
        var opened = send(session, "Page.navigate", "{\"url\":" + quoted(address) + "}");
        var failure = opened.at("errorText");
        if (!failure.isNull()) {
            throw new AssertionError("cannot open " + address + ": " + failure);
        }
    }

    /** The value of a JavaScript expression as text; a promise is not awaited. */
    public String eval(String script) throws Exception {
        var arguments =
                "{\"awaitPromise\":true,\"returnByValue\":true,\"expression\":"
                        + quoted("String(" + script + ")")
                        + "}";
        var result = send(session, "Runtime.evaluate", arguments).at("result");
        return result instanceof Json.Members ? result.at("value").toString() : "";
    }

    /** Blocks until a script evaluates to true; fails after a minute. */
    public void await(String script) throws Exception {
        await(() -> evalUnlessLeaving(script).equals("true"), script);
    }

    /** Like {@link #eval}, but empty when the browser goes on to another page meanwhile. */
    private String evalUnlessLeaving(String script) throws Exception {
        try {
            return eval(script);
        } catch (ExecutionException refused) {
            if (NAVIGATED.matcher(refused.toString()).find()) {
                return "";
            }
            throw refused;
        }
    }

    /** Clicks the first element that matches. */
    public void click(String selector) throws Exception {
        await("!!document.querySelector(" + quoted(selector) + ")");
        evalUnlessLeaving("document.querySelector(" + quoted(selector) + ").click()");
    }

    /**
     * Presses a key, as a user does: the focus moves, and links and buttons act.
     *
     * @param key one character, or {@code Tab}, {@code Enter}, {@code Escape}, {@code ArrowLeft},
     *     {@code ArrowUp}, {@code ArrowRight} or {@code ArrowDown}
     */
    public void press(String key) throws Exception {
        var isCharacter = key.codePointCount(0, key.length()) == 1;
        if (!isCharacter && !KEY_CODES.containsKey(key)) {
            throw new IllegalArgumentException(
                    "unknown key %s; use one character or one of %s"
                            .formatted(key, new TreeSet<>(KEY_CODES.keySet())));
        }
        var event = Json.object().put("key", key);
        event.put("windowsVirtualKeyCode", KEY_CODES.getOrDefault(key, 0));
        event.put("text", isCharacter ? key : key.equals("Enter") ? "\r" : "");
        for (var type : List.of("keyDown", "keyUp")) {
            send(session, "Input.dispatchKeyEvent", event.put("type", type).compact());
        }
    }

    /** Sets whether the browser prefers a dark color scheme. */
    public void preferDark(boolean dark) throws Exception {
        send(
                session,
                "Emulation.setEmulatedMedia",
                "{\"features\":[{\"name\":\"prefers-color-scheme\",\"value\":\""
                        + (dark ? "dark" : "light")
                        + "\"}]}");
    }

    /** Sets the size of the page. */
    public void resize(int width, int height) throws Exception {
        send(
                session,
                "Emulation.setDeviceMetricsOverride",
                "{\"width\":%s,\"height\":%s,\"deviceScaleFactor\":1,\"mobile\":false}"
                        .formatted(width, height));
    }

    /** Errors that the page has logged or not caught, and requests that failed, so far. */
    public List<String> problems() throws Exception {
        // Everything that the browser sent before this result has then arrived.
        eval("0");
        return List.copyOf(problems);
    }

    /** The visible text of the page. */
    public String text() throws Exception {
        return eval("document.body.innerText");
    }

    /** Saves a picture of the page. */
    public void screenshot(Path file) throws Exception {
        var data = send(session, "Page.captureScreenshot", "{}").at("data").text();
        Files.createDirectories(file.getParent());
        Files.write(file, Base64.getDecoder().decode(data));
    }

    private void await(Eventually.Condition<Exception> condition, String what) throws Exception {
        long end = time.nanos() + TIMEOUT.toNanos();
        while (!condition.holds()) {
            if (time.nanos() - end >= 0) {
                throw new AssertionError("timed out waiting for " + what);
            }
            time.sleep(POLL_INTERVAL);
        }
    }

    private Json send(String session, String method, String arguments) throws Exception {
        int id = commands.incrementAndGet();
        var response = new CompletableFuture<Json>();
        pendingResponses.put(id, response);
        var target = session.isEmpty() ? "" : ",\"sessionId\":\"" + session + "\"";
        var command =
                "{\"id\":%s,\"method\":\"%s\",\"params\":%s%s}"
                        .formatted(id, method, arguments, target);
        socket.sendText(command, true).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        socket.abort();
        client.shutdownNow();
        var children = process.descendants().toList();
        process.destroy();
        Processes.awaitEnd(process);
        for (var child : children) {
            child.destroyForcibly();
            Processes.awaitEnd(child);
        }
    }

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                take(text.toString());
                text.setLength(0);
            }
            from.request(1);
            return CompletableFuture.completedFuture(null);
        }

        private void take(String message) {
            try {
                var tree = PARSER.parse(message);
                if (tree.at("id").isNumber()) {
                    var response = pendingResponses.remove(Integer.valueOf(tree.at("id").text()));
                    if (response != null) {
                        complete(response, tree);
                    }
                } else {
                    recordProblem(tree.at("method").text(), tree.at("params").toString());
                }
            } catch (IOException broken) {
                throw new AssertionError(broken);
            }
        }

        private void recordProblem(String event, String details) {
            boolean isProblem =
                    switch (event) {
                        case "Runtime.exceptionThrown" -> true;
                        case "Runtime.consoleAPICalled" -> details.startsWith("{type=error");
                        case "Log.entryAdded" -> details.contains("level=error");
                        default -> false;
                    };
            if (isProblem) {
                problems.add(details);
            }
        }

        private static void complete(CompletableFuture<Json> response, Json tree) {
            if (tree.at("result") instanceof Json.Members result) {
                response.complete(result);
            } else {
                response.completeExceptionally(new AssertionError(tree.at("error").toString()));
            }
        }
    }

    private static String quoted(String text) {
        return Json.of(text).compact();
    }
}
