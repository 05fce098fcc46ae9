package io.doudou.image;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The service of an image in a process of this machine, on a free port of the loopback interface.
 */
record RunningImage(Process process, int port, Path log) implements AutoCloseable {

    private static final int ATTEMPTS_MAX = 6000;
    private static final int ATTEMPT_MILLIS = 10;

    static RunningImage start(PulledImage image, Map<String, String> settings) throws IOException {
        var port = FreePort.find();
        var all = new HashMap<>(settings);
        all.put("GDD_HOST", "127.0.0.1");
        all.put("GDD_PORT", String.valueOf(port));
        var log = image.root().resolveSibling("service.log");
        return new RunningImage(image.start(all, log), port, log);
    }

    /** The response to a request, which is retried until the service is up. */
    String get(String path) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
        try (var client = HttpClient.newHttpClient()) {
            for (var attempt = 1; ; attempt++) {
                try {
                    return client.send(request, BodyHandlers.ofString()).body();
                } catch (IOException refused) {
                    if (attempt == ATTEMPTS_MAX
                            || process.waitFor(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS)) {
                        throw new IOException(Files.readString(log), refused);
                    }
                }
            }
        }
    }

    /** Kills the service; its parent process {@code unshare} then exits. */
    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        Processes.awaitEnd(process);
    }
}
