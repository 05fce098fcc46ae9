package io.doudou.cli.kube;

import io.doudou.cli.edit.Templates;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates new Kubernetes manifests from the templates next to this class. */
final class ManifestText {

    /** The default gossip port of a seed. */
    private static final int GOSSIP_PORT = 56199;

    /** The extra time to exit after the shutdown delay and the grace period. */
    private static final Duration EXIT_TIME = Duration.ofSeconds(5);

    private static final Duration MARGIN = Duration.ofSeconds(5);

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z-]+)}");
    private static final Pattern LINE_BEGIN = Pattern.compile("(?m)^(?=.)");

    private final PodSettings settings;
    private final String service;
    private final boolean isGateway;
    private final boolean hasLive;
    private final Map<String, String> values = new HashMap<>();

    /** The entries of the ConfigMap that come from the settings. */
    private final Map<String, String> nonSecret = new TreeMap<>();

    /** The keys that pods need from the service's Secret. */
    private final Set<String> secrets = new TreeSet<>();

    /**
     * @param declared the options that the program declares as not secret
     * @param liveNames those that can change while it runs; none if its release has no live
     *     settings
     */
    ManifestText(
            String service,
            String image,
            PodSettings settings,
            Set<String> declared,
            Set<String> liveNames,
            boolean isGateway,
            boolean hasDatabase) {
        this.isGateway = isGateway;
        this.settings = settings;
        this.service = service;
        divide(declared);
        if (hasDatabase && !settings.shipped().containsKey("DB_HOST")) {
            // A database in a file would be lost with the pod.
            secrets.add(PodSettings.DATABASE);
        }
        protectManagement();
        secrets.removeIf(name -> nonSecret.containsKey(name + PodSettings.FILE));
        nonSecret.keySet().removeIf(name -> name.endsWith("_USER") && settings.isFromFile(name));
        this.hasLive = !liveNames.isEmpty();
        values.put("secret-optional", String.valueOf(secrets.isEmpty()));
        values.put("service", service);
        values.put("image", image);
        values.put("port", String.valueOf(settings.port()));
        values.put("manage-port", String.valueOf(settings.managePort()));
        values.put("gossip-port", String.valueOf(GOSSIP_PORT));
        values.put("root-path", settings.rootPath());
        var grace = PodSettings.STOP_DELAY.plus(settings.grace()).plus(EXIT_TIME).plus(MARGIN);
        values.put("grace", String.valueOf(grace.toSeconds()));
        boolean hasTls = settings.hasMountedTls();
        values.put("scheme", hasTls ? "\n          scheme: HTTPS" : "");
        values.put("tls-mount", hasTls ? "\n" + indented(8, render("tls-mount.yaml")) : "");
        values.put("tls-volume", hasTls ? "\n" + indented(4, render("tls-volume.yaml")) : "");
        values.put("live-values", takeLive(liveNames));
        values.put("live", hasLive ? "\n---\n" + render("live.yaml") : "");
        values.put("live-mount", hasLive ? "\n" + indented(8, render("live-mount.yaml")) : "");
        values.put("live-volume", hasLive ? "\n" + indented(4, render("live-volume.yaml")) : "");
        values.put("replicas", isGateway ? "2" : "1");
        values.put("budget", render("budget.yaml"));
    }

    private void divide(Set<String> declared) {
        secrets.addAll(settings.examples());
        settings.shipped()
                .forEach((name, value) -> {
                    if (declared.contains(name) && !settings.looksSecret(name)) {
                        nonSecret.put(name, value);
                    } else {
                        secrets.add(name);
                    }
                });
    }

    /** Moves the live options out of the ConfigMap whose changes replace the pods. */
    private String takeLive(Set<String> names) {
        var lines = new StringBuilder();
        for (var name : new TreeSet<>(names)) {
            var value = nonSecret.remove(name);
            if (value != null) {
                add(lines, name, value);
            } else if (!name.startsWith("GDD_GATEWAY_") || isGateway) {
                comment(lines, name + ":");
            }
        }
        return "data:\n" + indented(2, lines.toString().stripTrailing());
    }

    private void protectManagement() {
        var shipped = settings.shipped();
        if (!shipped.containsKey(PodSettings.MANAGE_ROLE)
                && (secrets.add(PodSettings.MANAGE_PASS)
                        || settings.isFromFile(PodSettings.MANAGE_PASS))
                && !shipped.containsKey("GDD_MANAGE_USER")) {
            nonSecret.put("GDD_MANAGE_USER", "admin");
        }
    }

    String deployment() {
        return manifest("deployment.yaml", false);
    }

    String statefulSet() {
        return manifest("statefulset.yaml", true);
    }

    private String manifest(String template, boolean isCluster) {
        values.put("values", indented(2, configuration(isCluster)));
        values.put("settings", render("settings.yaml"));
        var usesApi = !isCluster && settings.isRegistry("kubernetes");
        var account = usesApi ? "\n---\n" + render("account.yaml") : "";
        values.put(
                "service-document",
                render(isGateway ? "gateway-service.yaml" : "service.yaml") + account);
        values.put(
                "account",
                usesApi ? "serviceAccountName: " + service : "automountServiceAccountToken: false");
        values.put(
                "gossip-ports", isCluster ? "\n" + indented(8, render("gossip-ports.yaml")) : "");
        values.put("environment", environment(isCluster));
        values.put("network", network(isCluster));
        values.put("pod", indented(4, render("pod.yaml")));
        return render(template) + "\n";
    }

    private String network(boolean isCluster) {
        var hasEvents =
                Stream.of("GDD_BROKER", "MICRO_BROKER")
                        .map(settings::value)
                        .anyMatch("http"::equals);
        var callers = hasEvents && !isGateway ? "near-callers.yaml" : "all-callers.yaml";
        values.put(
                "callers",
                indented(
                        4,
                        render(
                                !isGateway && settings.isBehindGateway()
                                        ? "system-callers.yaml"
                                        : callers)));
        values.put("gossip-rule", isCluster ? "\n" + indented(4, render("gossip-rule.yaml")) : "");
        return render("network.yaml");
    }

    private String environment(boolean isCluster) {
        var entries = new ArrayList<String>();
        if (isCluster) {
            entries.add(render("gossip-environment.yaml"));
        }
        if (isCluster
                && !secrets.contains(PodSettings.GOSSIP_KEY)
                && !settings.isFromFile(PodSettings.GOSSIP_KEY)) {
            entries.add(
                    "# One key for all services of the namespace, so that they can form one"
                            + " cluster.");
            entries.add(fromSecret(PodSecrets.GOSSIP, PodSettings.GOSSIP_KEY));
        }
        secrets.forEach(name -> entries.add(fromSecret(service, name)));
        return entries.isEmpty() ? "" : "\n      env:\n" + indented(8, String.join("\n", entries));
    }

    private String fromSecret(String secret, String setting) {
        values.put("secret", secret);
        values.put("setting", setting);
        return render("secret-environment.yaml");
    }

    /** The entries of the ConfigMap, with comments. */
    private String configuration(boolean isCluster) {
        var lines = new StringBuilder();
        add(lines, "GDD_PORT", String.valueOf(settings.port()));
        comment(
                lines,
                "Health, metrics and pages for operators, at a port that no Service leads to.");
        add(lines, "GDD_MANAGE_ENABLE", "true");
        add(lines, "GDD_MANAGE_PORT", String.valueOf(settings.managePort()));
        comment(
                lines,
                "How long a stopping node keeps serving, until it is out of load balancing.");
        add(lines, "GDD_STOP_DELAY", seconds(PodSettings.STOP_DELAY));
        add(lines, "GDD_GRACE_TIMEOUT", seconds(settings.grace()));
        if (hasLive) {
            add(lines, PodSettings.LIVE_SETTINGS, "/live");
        }
        if (isCluster) {
            add(lines, "GDD_MODE", "micro");
            add(lines, "GDD_MEM_PORT", String.valueOf(GOSSIP_PORT));
            comment(
                    lines,
                    "To join the cluster of other services, name their headless Services, too.");
            var seeds = new LinkedHashSet<>(List.of(service + "-headless"));
            seeds.addAll(settings.remoteSeeds());
            seeds.addAll(settings.systemSeeds());
            add(lines, "GDD_MEM_SEED", String.join(",", seeds));
        }
        for (var setting : nonSecret.entrySet()) {
            if (!setting.getKey().equals("GDD_REGISTRY") || settings.isGossip() == isCluster) {
                add(lines, setting.getKey(), setting.getValue());
            }
        }
        settings.local().stream()
                .filter(name -> !name.equals(PodSettings.DATABASE))
                .forEach(name -> comment(lines, name + ": an address that pods reach, not yours."));
        return lines.toString().stripTrailing();
    }

    private static String seconds(Duration duration) {
        return duration.toMillisPart() == 0
                ? duration.toSeconds() + "s"
                : duration.toMillis() + "ms";
    }

    private static void comment(StringBuilder lines, String text) {
        lines.append("# ").append(text).append('\n');
    }

    private static void add(StringBuilder lines, String name, String value) {
        lines.append(name).append(": ").append(quoted(value)).append('\n');
    }

    /** Quotes a YAML string, so that it is not read as a number or a comment. */
    static String quoted(String text) {
        return text.codePoints()
                .mapToObj(ManifestText::escaped)
                .collect(Collectors.joining("", "\"", "\""));
    }

    private static String escaped(int codePoint) {
        return switch (codePoint) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case 0x2028, 0x2029, 0xfeff, 0xfffe, 0xffff -> "\\u%04x".formatted(codePoint);
            default ->
                    Character.isISOControl(codePoint)
                            ? "\\x%02x".formatted(codePoint)
                            : Character.toString(codePoint);
        };
    }

    private String render(String template) {
        var text = Templates.read(ManifestText.class, template);
        return Templates.fill(text, PLACEHOLDER, values).stripTrailing();
    }

    private static String indented(int columns, String text) {
        return LINE_BEGIN.matcher(text).replaceAll(" ".repeat(columns));
    }
}
