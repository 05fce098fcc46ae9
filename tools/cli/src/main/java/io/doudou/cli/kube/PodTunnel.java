package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.events.ManagementClient;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Shell;
import io.doudou.codec.tree.Json;

import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Forwards a local port to the management pages of a running pod, by {@code kubectl}. */
public final class PodTunnel implements AutoCloseable {
    private static final Pattern FORWARDING =
            Pattern.compile("Forwarding from (127\\.0\\.0\\.1:\\d+) .*");

    /** After this time kubectl is ended, so that nothing waits for it for ever. */
    private static final int SECONDS_MAX = 30;

    private final Process forwarding;
    private final Map<String, String> settings;

    private PodTunnel(Process forwarding, Map<String, String> settings) {
        this.forwarding = forwarding;
        this.settings = settings;
        CompletableFuture.delayedExecutor(SECONDS_MAX, TimeUnit.SECONDS)
                .execute(forwarding::destroy);
    }

    /** The name of a running pod of the service. */
    public static Optional<String> runningPod(Kubectl kubectl, String service) {
        var pods =
                kubectl.json(
                                "get",
                                "pods",
                                "--field-selector=status.phase=Running",
                                "--selector=app=" + service)
                        .at("items")
                        .elements();
        return pods.stream().findFirst().map(pod -> pod.at("metadata", "name").text());
    }

    /** Opens a tunnel, with the port and the login in the service's ConfigMap and Secret. */
    public static PodTunnel open(Shell shell, Kubectl kubectl, String service, String pod) {
        var settings = new HashMap<String, String>();
        data(kubectl, "configmap", service)
                .forEach((name, value) -> settings.put(name, value.text()));
        data(kubectl, "secret", service)
                .forEach((name, value) ->
                        settings.put(
                                name, new String(Base64.getDecoder().decode(value.text()), UTF_8)));
        var program =
                kubectl.program(
                        "port-forward",
                        "--address=127.0.0.1",
                        pod,
                        ":" + settings.getOrDefault("GDD_MANAGE_PORT", "manage"));
        return new PodTunnel(shell.startWithPipes(program), settings);
    }

    private static Map<String, Json> data(Kubectl kubectl, String kind, String name) {
        return kubectl.json("get", kind, name, "--ignore-not-found").at("data").members();
    }

    /**
     * Waits for the port; call it once.
     *
     * @param token is sent in place of the pod's password, unless it is empty
     * @throws Failure when kubectl ends first
     */
    public ManagementClient client(String token) throws IOException {
        var output = forwarding.inputReader(UTF_8);
        var last = "it has ended";
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            var local = FORWARDING.matcher(line);
            if (local.matches()) {
                return new ManagementClient(
                        local.group(1) + setting("GDD_ROUTE_ROOT_PATH"),
                        ManagementClient.login(
                                token,
                                setting("GDD_MANAGE_USER"),
                                setting(PodSettings.MANAGE_PASS)));
            }
            last = line;
        }
        throw new Failure("kubectl forwards no port: " + last);
    }

    private String setting(String name) {
        return settings.getOrDefault(name, "");
    }

    @Override
    public void close() {
        forwarding.destroy();
    }
}
