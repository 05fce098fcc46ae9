package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;

import java.util.Base64;
import java.util.List;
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
        var workload = file.objects().stream().filter(Scraping::wantsScrapes).findFirst();
        if (workload.isEmpty()
                || file.objects().stream().anyMatch(it -> it.is(KIND))
                || !hasOperator()) {
            return List.of();
        }
        var tree = ManifestSettings.read(file.path()).tree();
        var settings =
                new ContainerSettings(tree, tree.container(service), ContainerSettings.NO_SECRETS);
        var obstacle = obstacle(settings);
        if (obstacle.isPresent()) {
            terminal.warning(
                    "Prometheus will not scrape %s, because %s; put a PodMonitor into the file, or remove the annotation doudou.io/scrape"
                            .formatted(service, obstacle.get()));
            return List.of();
        }
        var spec =
                Json.object()
                        .put("selector", workload.get().json().at("spec", "selector"))
                        .put("jobLabel", "app")
                        .put("podMetricsEndpoints", List.of(endpoint(settings)));
        var monitor =
                KubeObject.named(VERSION, KIND, service)
                        .with(wantedLabels().put("app", service), "metadata", "labels")
                        .with(spec, "spec");
        return settings.text(USER).isEmpty()
                ? List.of(monitor)
                : List.of(userSecret(settings.text(USER)), monitor);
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

    private Optional<String> obstacle(ContainerSettings settings) {
        if (!kubectl.run(kubectl.program("auth", "can-i", "patch", RESOURCE)).succeeded()) {
            return Optional.of("you may not write PodMonitors");
        }
        if (settings.get(USER).isEmpty() || settings.get(PodSettings.MANAGE_PASS).isEmpty()) {
            return Optional.of("its management pages have no password in the Secret " + service);
        }
        var certificate = settings.text("GDD_HTTP_TLS_CERTIFICATE");
        return certificate.isEmpty() || certificate.startsWith(PodSettings.TLS_FOLDER)
                ? Optional.empty()
                : Optional.of("its certificate is not that of the Secret " + service + "-tls");
    }

    private Json endpoint(ContainerSettings settings) {
        var login =
                Json.object()
                        .put(
                                "username",
                                key(
                                        settings.text(USER).isEmpty()
                                                ? service
                                                : service + "-scrape",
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
        return KubeObject.named("v1", "Secret", service + "-scrape")
                .with(
                        Json.object().put("app", service).put(PodSecrets.MANAGED_BY, "doudou"),
                        "metadata",
                        "labels")
                .with(
                        Json.of(Base64.getEncoder().encodeToString(user.getBytes(UTF_8))),
                        "data",
                        USER);
    }

    /**
     * The labels by which the cluster's Prometheus chooses its monitors, as far as the login may
     * read them.
     */
    private Json.Members wantedLabels() {
        var labels = Json.object();
        if (kubectl.run(
                        kubectl.program(
                                "auth",
                                "can-i",
                                "list",
                                "prometheuses.monitoring.coreos.com",
                                "--all-namespaces"))
                .succeeded()) {
            KubeObject.in(
                            kubectl.json(
                                    "get",
                                    "prometheuses.monitoring.coreos.com",
                                    "--all-namespaces"))
                    .forEach(
                            it ->
                                    labels.putAll(
                                            it.json()
                                                    .at(
                                                            "spec",
                                                            "podMonitorSelector",
                                                            "matchLabels")));
        }
        return labels;
    }
}
