package front;

import io.doudou.app.Application;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Programs that find each other by gossip on loopback, and a client. */
final class Cluster implements AutoCloseable {

    private final int seed = FreePort.find();
    private final Deque<Application> members = new ArrayDeque<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private int count;

    /** An application of this process, not started. */
    Application join() {
        var arguments = arguments(0).toArray(String[]::new);
        members.push(Application.with(Settings.load(arguments, Map.of(), Path.of("no-folder"))));
        return members.getFirst();
    }

    /** The settings of one more member; the first is the seed. A busy machine ends no call. */
    List<String> arguments(int port) {
        var all = new ArrayList<>(List.of("--host=127.0.0.1", "--port=" + port, "--mode=micro"));
        all.addAll(List.of("--mem-bind=127.0.0.1", "--mem-profile=wan", "--stop-delay=0s"));
        all.addAll(List.of("--http-request-timeout=5m", "--mem-name=node-" + count));
        all.add(count++ == 0 ? "--mem-port=" + seed : "--mem-seed=127.0.0.1:" + seed);
        return all;
    }

    HttpResponse<String> get(String url) {
        return begin(url).join();
    }

    CompletableFuture<HttpResponse<String>> begin(String url) {
        var request = HttpRequest.newBuilder(URI.create(url)).build();
        return http.sendAsync(request, BodyHandlers.ofString());
    }

    @Override
    public void close() {
        http.shutdownNow();
        members.forEach(Application::close);
    }
}
