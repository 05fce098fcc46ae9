package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the Prometheus Operator scrape the pods that have the annotation {@code doudou.io/scrape}:
 * with a PodMonitor, and a Secret with the name of the management user.
 */
record Scraping(ManifestFile file, String service, Kubectl kubectl, Terminal terminal) {

    static final String KIND = "PodMonitor";
    static final String VERSION = "monitoring.coreos.com/v1";

    private static final String RESOURCE = "podmonitors.monitoring.coreos.com";
    private static final String USER = "GDD_MANAGE_USER";

    /** The objects to add to those of the file; none in a cluster without the operator. */
    List<KubeObject> objects() {
        if (workload(file).isEmpty() || hasOwnMonitor() || !hasOperator()) {
            return List.of();
        }
        var settings = ContainerSettings.of(file.tree().get(), service);
        var obstacle =
                kubectl.may("patch", RESOURCE)
                        ? obstacle(settings, service)
                        : Optional.of("you may not write PodMonitors");
        if (obstacle.isPresent()) {
            terminal.warning(
                    "Prometheus will not scrape %s, because %s; put a PodMonitor into the file, or remove the annotation doudou.io/scrape"
                            .formatted(service, obstacle.get()));
            return List.of();
        }
        var plain = monitor(file, service).orElseThrow();
        var labels = new MonitorLabels(plain, kubectl, terminal).wanted().put("app", service);
        var monitor = plain.with(labels, "metadata", "labels");
        return settings.text(USER).isEmpty()
                ? List.of(monitor)
                : List.of(userSecret(settings.text(USER)), monitor);
    }

    /** The PodMonitor without the labels that a cluster asks for; empty if none could scrape. */
    static Optional<KubeObject> monitor(ManifestFile file, String service) {
        var settings = ContainerSettings.of(file.tree().get(), service);
        return workload(file)
                .filter(_ -> obstacle(settings, service).isEmpty())
                .map(it ->
                        Json.object()
                                .put("selector", it.json().at("spec", "selector"))
                                .put("jobLabel", "app")
                                .put("podMetricsEndpoints", List.of(endpoint(settings, service))))
                .map(spec ->
                        KubeObject.named(VERSION, KIND, service)
                                .with(Json.of(service), "metadata", "labels", "app")
                                .with(spec, "spec"));
    }

    /** The Secret with the user's name, if a PodMonitor of the file needs it and it differs. */
    Optional<PodSecrets.Change> login() {
        var name = loginOf(service);
        var isNamed =
                file.objects().stream()
                        .anyMatch(it ->
                                it.is(KIND) && it.json().compact().contains('"' + name + '"'));
        if (!isNamed || KubeObject.named("v1", "Secret", name).isIn(file.objects())) {
            return Optional.empty();
        }
        var user = ContainerSettings.of(file.tree().get(), service).text(USER);
        var change =
                new PodSecrets.Change(
                        name, StoredKeys.read(name, kubectl).json(), Map.of(USER, user));
        return Optional.of(change).filter(it -> !it.isForeign() && !it.present(USER).equals(user));
    }

    static String loginOf(String service) {
        return service + "-scrape";
    }

    private boolean hasOwnMonitor() {
        return file.objects().stream().anyMatch(it -> it.is(KIND));
    }

    private static Optional<KubeObject> workload(ManifestFile file) {
        return file.objects().stream().filter(Scraping::wantsScrapes).findFirst();
    }

    private static boolean wantsScrapes(KubeObject object) {
        return object.isWorkload()
                && object.json()
                        .at("spec", "template", "metadata", "annotations", "doudou.io/scrape")
                        .text()
                        .equals("true");
    }

    /**
     * The command also fails if another extension of the cluster is down, but still lists the rest.
     */
    private boolean hasOperator() {
        return kubectl.run(
                        kubectl.program(
                                "api-resources", "--api-group=monitoring.coreos.com", "-o", "name"))
                .output()
                .contains(RESOURCE);
    }

    private static Optional<String> obstacle(ContainerSettings settings, String service) {
        if (settings.get(USER).isEmpty() || settings.get(PodSettings.MANAGE_PASS).isEmpty()) {
            return Optional.of("its management pages have no password in the Secret " + service);
        }
        var certificate = settings.text("GDD_HTTP_TLS_CERTIFICATE");
        return certificate.isEmpty() || certificate.startsWith(PodSettings.TLS_FOLDER)
                ? Optional.empty()
                : Optional.of("its certificate is not that of the Secret " + service + "-tls");
    }

    private static Json endpoint(ContainerSettings settings, String service) {
        var login =
                Json.object()
                        .put(
                                "username",
                                key(
                                        settings.text(USER).isEmpty() ? service : loginOf(service),
                                        USER))
                        .put("password", key(service, PodSettings.MANAGE_PASS));
        // Dashboards for Micrometer choose a service by this label.
        var application =
                Json.object().put("targetLabel", "application").put("replacement", service);
        var endpoint =
                Json.object()
                        .put("port", "manage")
                        .put("path", settings.text("GDD_ROUTE_ROOT_PATH") + "/go-doudou/prometheus")
                        .put("basicAuth", login)
                        .put("relabelings", List.of(application));
        if (settings.text("GDD_HTTP_TLS_CERTIFICATE").isEmpty()) {
            return endpoint;
        }
        var authority = Json.object().put("secret", key(service + "-tls", "ca.crt"));
        return endpoint.put("scheme", "https")
                .put("tlsConfig", Json.object().put("ca", authority).put("serverName", service));
    }

    private static Json key(String secret, String key) {
        return Json.object().put("name", secret).put("key", key);
    }

    private KubeObject userSecret(String user) {
        return KubeObject.named("v1", "Secret", loginOf(service))
                .with(
                        Json.object().put("app", service).put(PodSecrets.MANAGED_BY, "doudou"),
                        "metadata",
                        "labels")
                .with(
                        Json.of(Base64.getEncoder().encodeToString(user.getBytes(UTF_8))),
                        "data",
                        USER);
    }
}
