package io.doudou.cli.kube;

import io.doudou.cli.kube.ContainerSettings.Text;
import io.doudou.cli.kube.ContainerSettings.Unknown;
import io.doudou.cli.project.Failure;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the settings that protect a service on this machine with those that its pods get. */
final class Protections {

    private static final List<String> ISSUERS =
            List.of("GDD_LOGIN_ISSUER", "GDD_LOGIN_OTHER_ISSUERS");

    private static final List<String> CREDENTIALS =
            List.of("GDD_LOGIN_API_KEYS", "GDD_LOGIN_PASSWORDS", "GDD_LOGIN_CERTIFICATES");

    private static final List<String> MANAGEMENT =
            List.of(PodSettings.MANAGE_PASS, PodSettings.MANAGE_ROLE);

    private static final String CERTIFICATE = "GDD_HTTP_TLS_CERTIFICATE";

    private static final List<String> SINGLE =
            List.of(
                    "GDD_GATEWAY_SERVICES",
                    "GDD_LOGIN_AUDIENCE",
                    "GDD_LOGIN_TENANTS",
                    "GDD_RATE_ADDRESS",
                    "GDD_RATE_CALLER",
                    "GDD_RATE_ROUTES");

    /** Files that turn TLS on. In a pod they have other paths. */
    private static final List<String> FILES =
            List.of(
                    CERTIFICATE,
                    "GDD_HTTP_TLS_CLIENT_TRUST",
                    "GDD_KAFKA_TRUST",
                    "GDD_NATS_TRUST",
                    "GDD_RABBITMQ_TRUST");

    /** Settings that pods may do without, but whose values decide who gets which rights. */
    private static final List<String> OPTIONAL =
            List.of(
                    "GDD_LOGIN_ID_TOKENS",
                    "GDD_LOGIN_INTERNAL_URL",
                    "GDD_LOGIN_KEY_SET",
                    "GDD_LOGIN_NAME",
                    "GDD_LOGIN_PROGRAM_FALLBACK",
                    "GDD_LOGIN_ROLES");

    private static final String DEFAULT_RULE = "GDD_LOGIN_DEFAULT";
    private static final String ENCRYPTION = "GDD_MEM_ENCRYPTION";

    private static final List<String> GOSSIP =
            List.of(PodSettings.GOSSIP_KEY, ENCRYPTION, "GDD_MEM_CIDRS_ALLOWED");

    private static final Map<String, String> DEFAULTS =
            Map.of(DEFAULT_RULE, "logged-in", ENCRYPTION, "demanded");

    private static final Pattern TLS = Pattern.compile("GDD_\\w+_TLS");

    private final PodSettings settings;
    private final ManifestSettings manifest;
    private final Path file;

    Protections(PodSettings settings, ManifestSettings manifest, Path file) {
        this.settings = settings;
        this.manifest = manifest;
        this.file = file;
    }

    /**
     * Stops unless the pods get every protection with the profile's value, or one that takes its
     * place.
     *
     * @param service the name of the container
     * @param isInSecret whether the Secret that the pods import has a setting
     */
    void require(String service, Predicate<String> isInSecret) {
        requireProbesWithTls(service, isInSecret);
        var active = active();
        if (active.isEmpty()) {
            return;
        }
        var pods = pods(service, isInSecret);
        if (pods.get("GDD_MANAGE_ENABLE").equals(Optional.of(new Text("false")))) {
            active = active.stream().filter(name -> !MANAGEMENT.contains(name)).toList();
        }
        var differences = active.stream().flatMap(name -> difference(name, pods).stream()).toList();
        if (!differences.isEmpty()) {
            throw new Failure(
                    "the pods' security settings would differ from the profile: %s; make them equal"
                            .formatted(String.join("; ", differences)),
                    List.of(optOut()));
        }
        var missing = active.stream().filter(name -> isMissing(name, pods)).toList();
        if (!missing.isEmpty()) {
            throw new Failure(
                    "a protection that the service has here would be missing in the cluster: "
                            + String.join(", ", missing),
                    advice(missing));
        }
    }

    /** The protections that the pods get in no form. */
    List<String> missing(String service) {
        var pods = pods(service, _ -> false);
        return active().stream().filter(name -> isMissing(name, pods)).toList();
    }

    /**
     * A probe without a scheme speaks plain HTTP, so no pod with a certificate would become ready.
     */
    private void requireProbesWithTls(String service, Predicate<String> isInSecret) {
        if (!manifest.sets(CERTIFICATE) && !isInSecret.test(CERTIFICATE)) {
            return;
        }
        var pods = pods(service, isInSecret);
        var probes = pods.probesWithoutScheme();
        if (!probes.isEmpty() && !pods.get(CERTIFICATE).stream().allMatch(new Text("")::equals)) {
            throw new Failure(
                    "the pods get a certificate, so their probes would fail; in %s, add \"scheme: HTTPS\" to the httpGet of %s"
                            .formatted(file.getFileName(), String.join(", ", probes)));
        }
    }

    private ContainerSettings pods(String service, Predicate<String> isInSecret) {
        return new ContainerSettings(
                manifest.tree(),
                manifest.tree().container(service),
                (_, key) -> isInSecret.test(key) ? Optional.of(new Unknown()) : Optional.empty());
    }

    /**
     * The protections to which Secrets give other values than the profile. Credentials are left
     * out, because a cluster should have its own.
     */
    List<String> differingIn(ContainerSettings pods) {
        return active().stream()
                .filter(name -> !settings.looksSecret(name) && !MANAGEMENT.contains(name))
                .filter(name -> difference(name, pods).isPresent())
                .toList();
    }

    /** Whether the profile has a protection that the pods must get. */
    boolean hasAny() {
        return !active().isEmpty();
    }

    /** The protections that the profile has. */
    List<String> active() {
        var names = new ArrayList<String>();
        List.of(ISSUERS, CREDENTIALS, SINGLE, FILES, OPTIONAL, MANAGEMENT).forEach(names::addAll);
        if (manifest.sets("GDD_MEM_SEED")) {
            names.addAll(GOSSIP);
        }
        if (!wanted(DEFAULT_RULE).equals("anyone")) {
            names.add(DEFAULT_RULE);
        }
        settings.shipped().keySet().stream()
                .filter(name -> TLS.matcher(name).matches() && wanted(name).equals("true"))
                .forEach(names::add);
        return names.stream()
                .filter(name -> !settings.value(name).isEmpty() || settings.isFromFile(name))
                .toList();
    }

    private Optional<String> difference(String name, ContainerSettings pods) {
        if (FILES.contains(name)
                || settings.isUnusable(name)
                || !(pods.get(name).orElse(null) instanceof Text(var given))
                || normalized(name, given).equals(wanted(name))) {
            return Optional.empty();
        }
        if (settings.looksSecret(name) || CredentialPatterns.match(name, given)) {
            return Optional.of(name + " has another value in " + file.getFileName());
        }
        return Optional.of(
                "%s is \"%s\" in the profile and \"%s\" in %s"
                        .formatted(name, settings.value(name), given, file.getFileName()));
    }

    private String wanted(String name) {
        return normalized(name, settings.value(name));
    }

    private static String normalized(String name, String value) {
        if (DEFAULTS.containsKey(name) || TLS.matcher(name).matches()) {
            return value.equalsIgnoreCase("on") ? "true" : value.toLowerCase(Locale.ROOT);
        }
        return value.replaceAll("\\s*,\\s*", ",");
    }

    private boolean isMissing(String name, ContainerSettings pods) {
        return !OPTIONAL.contains(name)
                && !wanted(name).equals(DEFAULTS.get(name))
                && substitutes(name)
                        .flatMap(Protections::withFile)
                        .flatMap(it -> pods.get(it).stream())
                        .allMatch(new Text("")::equals);
    }

    /** Only secrets can come from a file. */
    private static Stream<String> withFile(String name) {
        return CredentialPatterns.match(name, "")
                ? Stream.of(name, name + PodSettings.FILE)
                : Stream.of(name);
    }

    /** The cluster may have an issuer where a developer uses a key, but not the reverse. */
    private Stream<String> substitutes(String name) {
        if (CREDENTIALS.contains(name)) {
            return Stream.concat(CREDENTIALS.stream(), ISSUERS.stream());
        }
        if (ISSUERS.contains(name) && settings.isUnusable(name)) {
            return ISSUERS.stream();
        }
        return MANAGEMENT.contains(name) ? MANAGEMENT.stream() : Stream.of(name);
    }

    private String profile() {
        return settings.profile().isEmpty() ? "prod" : settings.profile();
    }

    private String optOut() {
        return "  If the cluster gets it in another way, or does without it, leave it empty in"
                + " .env.%s, and run the command with GDD_ENV=%1$s.".formatted(profile());
    }

    private List<String> advice(List<String> missing) {
        var lines = new ArrayList<String>();
        if (Files.exists(file) && !file.endsWith(Environment.RENDERED)) {
            lines.add(
                    "  Add it to the ConfigMap in %s, or to the Secret if it is secret: doudou svc deploy --replace-secret NAME"
                            .formatted(file.getFileName()));
        } else if (missing.stream().anyMatch(settings.local()::contains)) {
            lines.add(
                    "  Put an address that pods reach into .env.%s, and run the command with GDD_ENV=%1$s."
                            .formatted(profile()));
        }
        lines.add(optOut());
        if (missing.contains(CERTIFICATE)) {
            lines.add(
                    "  A first push mounts the Secret NAME-tls if the profile has"
                            + " GDD_HTTP_TLS_CERTIFICATE=/tls/tls.crt.");
            lines.add(
                    "  To mount a certificate, leave it empty for the first push, and run: kubectl"
                            + " create secret tls NAME --cert=FILE --key=FILE");
            lines.add(
                    "  Add that Secret to volumes and volumeMounts at /tls, and give the probes of"
                            + " the port http the scheme HTTPS.");
            lines.add(
                    "  In the ConfigMap, set GDD_HTTP_TLS_CERTIFICATE to /tls/tls.crt and"
                            + " GDD_HTTP_TLS_KEY to /tls/tls.key.");
        }
        if (missing.contains(PodSettings.GOSSIP_KEY)) {
            lines.add("  A running cluster gets its first key in steps; see GDD_MEM_ENCRYPTION.");
        }
        return lines;
    }

    /** Warnings about an existing manifest, which a push does not change. */
    List<String> differences() {
        var warnings = new ArrayList<String>();
        var names = settings.shipped().keySet();
        warn(
                warnings,
                "%s has the value of %s, which looks secret; move it to the Secret, and change it"
                        + " if the file was shared",
                names.stream().filter(this::isExposed));
        warn(
                warnings,
                "%s does not set %s; add it there, or name it in a comment to leave it out",
                names.stream().filter(this::isLeftOut));
        if (manifest.sets("GDD_MEM_SEED")) {
            warn(
                    warnings,
                    "GDD_MEM_SEED in %s lacks %s; add it there, or name it in a comment to leave it"
                            + " out",
                    settings.remoteSeeds().stream()
                            .filter(seed -> !manifest.tree().text().contains(seed)));
        }
        return warnings;
    }

    private boolean isExposed(String name) {
        return settings.looksSecret(name) && manifest.shows(name);
    }

    private boolean isLeftOut(String name) {
        return !settings.looksSecret(name)
                && !manifest.mentions(name)
                && !name.equals("GDD_REGISTRY");
    }

    private void warn(List<String> warnings, String format, Stream<String> names) {
        var found = names.toList();
        if (!found.isEmpty()) {
            warnings.add(format.formatted(file.getFileName(), String.join(", ", found)));
        }
    }
}
