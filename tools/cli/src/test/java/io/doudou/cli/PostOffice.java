package io.doudou.cli;

import io.doudou.cli.project.FileTree;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A system with a gateway and two databases, whose code is in the resource folder {@code
 * post-office}. {@code desk} publishes an event for each parcel, and calls {@code stock}.
 */
record PostOffice(Depot project) {

    static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final Path SOURCES = Path.of("src/test/resources/post-office");

    /** A busy machine must make no node suspect, no service overloaded and no wait too long. */
    private static final String PATIENT =
            """
            GDD_MEM_PROFILE=wan
            GDD_HTTP_LOAD_SHEDDING=false
            GDD_MANAGE_PEER_TIMEOUT=30s
            GDD_CLIENT_CONNECT_TIMEOUT=1m
            GDD_DB_CONNECTION_TIMEOUT=1m
            GDD_WARM_UP=false\
            """;

    static PostOffice create(Path folder) throws IOException {
        var project = new Depot(Files.createDirectories(folder.resolve("post")).toRealPath());
        for (var words : List.of("--system", "stock --db", "desk --db", "gateway --gateway")) {
            project.succeeds("", "", "svc init " + words);
        }
        project.succeeds("", "desk", "add stock");
        project.succeeds("", "stock", "add desk");
        for (var service : List.of("desk", "stock")) {
            FileTree.delete(project.root().resolve(service + "/src/test"));
            replace(project, service + "-api", "post/" + service);
            replace(project, service, "post/" + service + "/service");
            project.append(service + "/.env.prod", "POST_SIGN='the " + service + "'");
        }
        project.append(".env.prod", PATIENT);
        return new PostOffice(project);
    }

    private static void replace(Depot project, String module, String folder) throws IOException {
        var sources = project.root().resolve(module + "/src/main/java");
        FileTree.delete(sources);
        for (var file : FileTree.files(SOURCES.resolve(module))) {
            FileTree.write(
                    sources.resolve(folder).resolve(file.getFileName()), FileTree.read(file));
        }
    }

    /** Runs a command of {@code doudou svc} at the root, for the environment {@code prod}. */
    String svc(String line) {
        return project.succeeds("prod", "", "svc " + line);
    }

    /**
     * Starts a packed program in a folder of its own, with its file of {@code svc settings}.
     *
     * @param home the folder whose {@code target} has it
     */
    Running start(String home, String name, Map<String, String> variables) throws IOException {
        var process = new ServerProcess(name);
        var settings = project.root().resolve("target/settings/" + name + ".env");
        Files.copy(settings, process.folder().resolve(".env"));
        var running = new Running(process, FreePort.find(), FreePort.find());
        var command = new ArrayList<>(List.of("env", "-i", "-C", process.folder().toString()));
        command.add("PATH=/usr/bin:/bin");
        command.add("JAVA_HOME=" + System.getProperty("java.home"));
        command.add("JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m");
        command.add("GDD_PORT=" + running.port());
        command.add("GDD_MANAGE_PORT=" + running.pagesPort());
        variables.forEach((key, value) -> command.add(key + "=" + value));
        command.add(
                project.root().resolve(home).resolve("target/" + name + "/bin/" + name).toString());
        process.begin(command);
        return running;
    }

    /** Starts the system as one process. */
    Running start(Map<String, String> variables) throws IOException {
        return start("", "post", variables);
    }

    /** A packed program that was started. */
    record Running(ServerProcess process, int port, int pagesPort) implements AutoCloseable {

        Running ready() {
            process.awaitPort(port);
            process.await(this::isReady);
            return this;
        }

        boolean isReady() {
            try {
                return get("/health/ready").statusCode() == 200;
            } catch (IOException | InterruptedException away) {
                return false;
            }
        }

        HttpResponse<String> get(String path) throws IOException, InterruptedException {
            return send(request(port, path));
        }

        HttpResponse<String> post(String path, String... headers)
                throws IOException, InterruptedException {
            var request = request(port, path).POST(HttpRequest.BodyPublishers.noBody());
            return send(headers.length == 0 ? request : request.headers(headers));
        }

        @Override
        public void close() {
            process.close();
        }
    }

    static HttpRequest.Builder request(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMinutes(1));
    }

    static HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
