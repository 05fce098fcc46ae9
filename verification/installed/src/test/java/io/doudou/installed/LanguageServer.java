package io.doudou.installed;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Eclipse's Java language server with m2e, driven as VS Code drives it. It has the builder of the
 * Eclipse IDE. Its Maven is offline, and it can look up no other host.
 */
final class LanguageServer implements AutoCloseable {

    private static final long WAIT_MINUTES = 10;
    private static final int ERROR = 1;
    private static final int WARNING = 2;
    private static final int CHANGED = 2;

    private final ObjectMapper json = new ObjectMapper();
    private final AtomicInteger ids = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> responses = new ConcurrentHashMap<>();
    private final Map<Path, JsonNode> diagnostics = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final Path folder;
    private final Process process;

    private LanguageServer(Path folder, Process process) {
        this.folder = folder;
        this.process = process;
    }

    /**
     * Opens a folder, and waits until its projects are imported.
     *
     * @param work an empty folder for the server's own files
     */
    static LanguageServer open(Path folder, Path repository, Path work) throws IOException {
        var builder = new ProcessBuilder(command(work)).redirectError(work.resolve("log").toFile());
        var server = new LanguageServer(folder, builder.start());
        try {
            Thread.ofPlatform().daemon().start(server::readAll);
            server.initialize(repository, work);
            return server;
        } catch (IOException | RuntimeException failure) {
            server.close();
            throw failure;
        }
    }

    private static List<String> command(Path work) throws IOException {
        var script = RequiredTool.conda("jdtls").require().toRealPath();
        var home = installation(script);
        var hosts = Files.writeString(work.resolve("hosts"), "127.0.0.1 localhost\n");
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx900m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Duser.home=" + work,
                "-Djdk.net.hosts.file=" + hosts,
                // Its Maven 3.9 would go online to confirm each download that 3.10 has recorded.
                "-Daether.enhancedLocalRepository.trackingFilename=_ide.repositories",
                "-Declipse.application=org.eclipse.jdt.ls.core.id1",
                "-Declipse.product=org.eclipse.jdt.ls.core.product",
                "-Dosgi.bundles.defaultStartLevel=4",
                "-Dosgi.sharedConfiguration.area=" + home.resolve("config_linux"),
                "-Dosgi.configuration.cascaded=true",
                "-Djdk.xml.maxGeneralEntitySizeLimit=0",
                "-Djdk.xml.totalEntitySizeLimit=0",
                "--add-modules=ALL-SYSTEM",
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-jar",
                launcher(home).toString(),
                "-configuration",
                work.resolve("configuration").toString(),
                "-data",
                work.resolve("data").toString());
    }

    /** conda-forge puts the server into {@code libexec}. */
    private static Path installation(Path script) {
        var prefix = script.resolve("../..").normalize();
        return Files.exists(prefix.resolve("plugins")) ? prefix : prefix.resolve("libexec/jdtls");
    }

    private static Path launcher(Path home) throws IOException {
        try (var jars =
                Files.newDirectoryStream(
                        home.resolve("plugins"), "org.eclipse.equinox.launcher_*.jar")) {
            return jars.iterator().next();
        }
    }

    private void initialize(Path repository, Path work) throws IOException {
        var settings =
                Files.writeString(
                        work.resolve("settings.xml"),
                        "<settings><localRepository>%s</localRepository></settings>"
                                .formatted(repository));
        var options =
                """
                {"settings": {"java": {
                  "import": {"gradle": {"enabled": false}, "maven": {"offline": {"enabled": true}}},
                  "autobuild": {"enabled": true},
                  "configuration": {"maven": {"userSettings": %s}}}}}
                """
                        .formatted(json.writeValueAsString(settings.toString()));
        ask(
                "initialize",
                Map.of(
                        "processId", ProcessHandle.current().pid(),
                        "rootUri", folder.toUri().toString(),
                        "capabilities", Map.of(),
                        "initializationOptions", json.readTree(options)));
        send(Map.of("method", "initialized", "params", Map.of()));
        ready.orTimeout(WAIT_MINUTES, TimeUnit.MINUTES).join();
    }

    /** Changes a file as an editor does, and tells the server. */
    void save(String file, String old, String replacement) throws IOException {
        var path = folder.resolve(file);
        var text = Files.readString(path);
        if (!text.contains(old)) {
            throw new AssertionError(file + " lacks " + old + ":\n" + text);
        }
        Files.writeString(path, text.replace(old, replacement));
        var change = Map.of("uri", path.toUri().toString(), "type", CHANGED);
        send(
                Map.of(
                        "method",
                        "workspace/didChangeWatchedFiles",
                        "params",
                        Map.of("changes", List.of(change))));
    }

    /**
     * Builds what has changed, and returns the errors and warnings that the server has published,
     * as {@code File.java:12 message}. It publishes them a little later than it builds.
     */
    List<String> problems() throws IOException {
        boolean isBuilt = ask("java/buildWorkspace", false).path("result").asInt() == 1;
        var problems = new ArrayList<String>();
        diagnostics.forEach((file, all) -> all.forEach(each -> add(file, each, problems)));
        Collections.sort(problems);
        return problems.isEmpty() && !isBuilt ? List.of("the build has failed") : problems;
    }

    private static void add(Path file, JsonNode diagnostic, List<String> problems) {
        int severity = diagnostic.path("severity").asInt();
        // The written sources of the table of types all have the same imports.
        var isSpareImport =
                file.toString().contains("/twins/src/")
                        && diagnostic
                                .path("message")
                                .asText()
                                .matches("The import .* is never used");
        if (severity == ERROR || (severity == WARNING && !isSpareImport)) {
            int line = diagnostic.at("/range/start/line").asInt() + 1;
            problems.add(
                    file.getFileName() + ":" + line + " " + diagnostic.path("message").asText());
        }
    }

    /** The class path with which the Run button starts the program of a source file. */
    List<String> classPath(String file) throws IOException {
        var arguments = List.of(folder.resolve(file).toUri().toString(), "{\"scope\":\"runtime\"}");
        var command = Map.of("command", "java.project.getClasspaths", "arguments", arguments);
        var entries = new ArrayList<String>();
        ask("workspace/executeCommand", command)
                .at("/result/classpaths")
                .forEach(entry -> entries.add(entry.asText()));
        return entries;
    }

    private JsonNode ask(String method, Object parameters) throws IOException {
        int id = ids.incrementAndGet();
        var response = new CompletableFuture<JsonNode>();
        responses.put(id, response);
        send(Map.of("id", id, "method", method, "params", parameters));
        return response.orTimeout(WAIT_MINUTES, TimeUnit.MINUTES).join();
    }

    private synchronized void send(Map<String, ?> message) throws IOException {
        var all = new HashMap<String, Object>(message);
        all.put("jsonrpc", "2.0");
        var body = json.writeValueAsBytes(all);
        var out = process.getOutputStream();
        out.write(("Content-Length: " + body.length + "\r\n\r\n").getBytes(US_ASCII));
        out.write(body);
        out.flush();
    }

    private void readAll() {
        try (var in = new BufferedInputStream(process.getInputStream())) {
            for (var headers = headers(in); !headers.isEmpty(); headers = headers(in)) {
                var length = headers.replaceFirst("(?s).*Content-Length: (\\d+).*", "$1");
                receive(json.readTree(in.readNBytes(Integer.parseInt(length))));
            }
            throw new IOException("the language server has ended");
        } catch (IOException | RuntimeException ended) {
            ready.completeExceptionally(ended);
            responses.values().forEach(response -> response.completeExceptionally(ended));
        }
    }

    /** Empty at the end of the stream. */
    private static String headers(InputStream in) throws IOException {
        var text = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (text.append((char) next).toString().endsWith("\r\n\r\n")) {
                return text.toString();
            }
        }
        return "";
    }

    private void receive(JsonNode message) throws IOException {
        var method = message.path("method").asText();
        var parameters = message.path("params");
        if (method.isEmpty()) {
            responses.get(message.path("id").asInt()).complete(message);
        } else if (message.has("id")) {
            send(Map.of("id", message.get("id"), "result", json.nullNode()));
        } else if (method.equals("textDocument/publishDiagnostics")) {
            var file = Path.of(URI.create(parameters.path("uri").asText()));
            diagnostics.put(file, parameters.path("diagnostics"));
        } else if (parameters.path("type").asText().equals("ServiceReady")) {
            ready.complete(true);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        Processes.awaitEnd(process);
    }
}
