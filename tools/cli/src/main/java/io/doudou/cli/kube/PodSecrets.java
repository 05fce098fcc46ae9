package io.doudou.cli.kube;

import io.doudou.cli.kube.ContainerSettings.Text;
import io.doudou.cli.kube.ContainerSettings.Value;
import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Terminal;
import io.doudou.codec.tree.Json;
import io.doudou.system.SystemOptions;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The Secrets that the pods of a manifest need. Missing ones and missing keys are added; a value
 * that the cluster has is replaced only on request. Values go to the standard input of {@code
 * kubectl}, because other local users can read command lines.
 */
final class PodSecrets {

    /** The Secret with the gossip key that the services of a namespace share. */
    static final String GOSSIP = "doudou-gossip";

    /** The label of the objects that {@code svc deploy} itself created. */
    static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    private static final String KEY = PodSettings.GOSSIP_KEY;
    private static final Set<String> GENERATED = Set.of(KEY, PodSettings.MANAGE_PASS);
    private static final int GENERATED_BYTES = 32;

    private final Path file;
    private final boolean isRendered;
    private final String service;
    private final PodSettings settings;
    private final Set<String> replaced;
    private final ManifestSettings manifest;
    private final Optional<StoredKeys> system;
    private final Kubectl kubectl;
    private final Terminal terminal;

    /**
     * Keys to write into a Secret.
     *
     * @param existing the Secret in the cluster; without members if there is none
     */
    record Change(String name, Json existing, Map<String, String> values) {

        boolean isNew() {
            return existing.members().isEmpty();
        }

        boolean had(String key) {
            return existing.at("data").members().containsKey(key);
        }

        String present(String key) {
            return new KubeObject(existing).secretValue(key);
        }

        boolean isForeign() {
            return !isNew()
                    && !existing.at("metadata", "labels", MANAGED_BY).text().equals("doudou");
        }

        boolean has(String key) {
            return had(key) || values.containsKey(key);
        }

        /** The value that a key has after the change. */
        Optional<Value> next(String key) {
            return has(key)
                    ? Optional.of(new Text(values.getOrDefault(key, present(key)).strip()))
                    : Optional.empty();
        }

        /** Names the keys, and no value. */
        @Override
        public String toString() {
            return "Secret " + name + " with " + String.join(", ", values.keySet());
        }
    }

    PodSecrets(
            ManifestFile file,
            String service,
            PodSettings settings,
            Set<String> replaced,
            Optional<StoredKeys> system,
            Kubectl kubectl,
            Terminal terminal) {
        this.system = system;
        this.file = file.path();
        this.isRendered = file.isRendered();
        this.service = service;
        this.settings = settings;
        this.replaced = new TreeSet<>(replaced);
        this.manifest = file.settings();
        this.kubectl = kubectl;
        this.terminal = terminal;
    }

    /**
     * The values that the cluster lacks, and those to replace. Warns of others that differ.
     *
     * @param running the manifest's objects that exist in the cluster
     * @throws Failure if a needed value is unknown, a protection would be missing, or new nodes
     *     could not gossip with the running ones
     */
    List<Change> changes(List<KubeObject> running) {
        var own = own();
        var usesShared = manifest.requiredKeys(GOSSIP).contains(KEY);
        var shared = usesShared ? shared() : new Change(GOSSIP, Json.object(), Map.of());
        replaced.forEach(key -> replace(usesShared && key.equals(KEY) ? shared : own, key));
        var protections = new Protections(settings, manifest, file);
        protections.require(service, own::has);
        warnOfProtections(protections, own);
        if (isRendered && manifest.importsSecret() && !own.isForeign()) {
            var stale = new StaleSecrets(own, kubectl, terminal);
            stale.checkImported(manifest, pods(ContainerSettings.NO_SECRETS)::text);
            var homes = Environment.at(file).map(Environment::programs).orElse(List.of());
            stale.checkOtherForm(replaced, homes.stream().map(Manifests::serviceName).toList());
        }
        var changes = new ArrayList<Change>();
        system.map(StoredKeys::changes).ifPresent(changes::addAll);
        if (!own.values().isEmpty() || (own.isNew() && manifest.requiresSecret(service))) {
            changes.add(own);
        }
        if (!shared.values().isEmpty()) {
            changes.add(shared);
        }
        List.of(own, shared).forEach(this::warnOfDifferences);
        List.of(own, shared).forEach(this::warnOfHiddenFiles);
        if (manifest.sets("GDD_MEM_SEED") && isRunningWithoutNamedKey(running)) {
            checkKeyChange(own, usesShared);
        }
        warnOfKeylessSeeds(own);
        warnOfLocalValues(own);
        return changes;
    }

    private Change own() {
        var required = manifest.requiredKeys(service);
        if (required.isEmpty() && !manifest.importsSecret() && replaced.isEmpty()) {
            return new Change(service, Json.object(), Map.of());
        }
        var secret = new Change(service, existing(service), new TreeMap<>());
        if (secret.isNew()) {
            imported().forEach(name -> secret.values().put(name, settings.value(name)));
        }
        required.stream().filter(key -> !secret.had(key)).forEach(key -> add(secret, key));
        return secret;
    }

    /**
     * The secrets of the profile that reach the pods without being named in the manifest. Rendered
     * files name all that their program uses.
     */
    private Stream<String> imported() {
        return settings.shipped().keySet().stream()
                .filter(name ->
                        !isRendered && settings.looksSecret(name) && !manifest.provides(name));
    }

    private Change shared() {
        var secret = new Change(GOSSIP, existing(GOSSIP), new TreeMap<>());
        if (!secret.had(KEY)) {
            add(secret, KEY);
        }
        return secret;
    }

    private Json existing(String name) {
        return kubectl.json("get", "secret", name, "--ignore-not-found");
    }

    private void replace(Change secret, String key) {
        if (secret.isForeign()) {
            throw new Failure(
                    "doudou did not create the Secret %s; change %s there, and deploy again"
                            .formatted(secret.name(), key));
        }
        if (key.equals(SystemOptions.IDENTITY.key())
                && !secret.had(key)
                && system.filter(StoredKeys::givesIdentity).isPresent()) {
            throw new Failure(
                    "the system makes this key, and the services that admit %s would not know yours; run: doudou svc secrets --rotate"
                            .formatted(service));
        }
        if (!secret.has(key) && system.filter(it -> it.shares(key)).isPresent()) {
            throw new Failure(
                    "all services share %s, and the others would keep the old key; run at the root of the system: doudou svc secrets --rotate"
                            .formatted(key));
        }
        if (!secret.has(key) && (!manifest.importsSecret() || manifest.sets(key))) {
            throw new Failure(
                    "the pods do not take %s from the Secret %s; see %s"
                            .formatted(key, secret.name(), file.getFileName()));
        }
        if (settings.isUnusable(key) && !key.equals(PodSettings.MANAGE_PASS)) {
            throw new Failure(
                    "%s has no new value that pods can use; set it in the environment or in the profile"
                            .formatted(key));
        }
        add(secret, key);
        var isSame = secret.values().remove(key, secret.present(key));
        if (key.equals(KEY) && secret.had(KEY) && !isSame) {
            GossipKeyRotation.check(
                    new KubeObject(secret.existing()), settings.value(KEY), kubectl);
        }
    }

    private void warnOfLocalValues(Change own) {
        var names =
                own.values().keySet().stream()
                        .filter(it -> !settings.isUnusable(it) && !settings.isChosen(it))
                        .filter(settings::looksSecret)
                        .toList();
        if (!settings.profile().isEmpty() && !names.isEmpty()) {
            terminal.warning(
                    "the Secret %s gets %s from .env, which is for this machine; set it in .env.%s"
                            .formatted(service, String.join(", ", names), settings.profile()));
        }
    }

    private void warnOfDifferences(Change secret) {
        if (secret.isNew() || secret.isForeign()) {
            return;
        }
        var keys = new TreeSet<>(secret.existing().at("data").members().keySet());
        if (secret.name().equals(service)) {
            imported().forEach(keys::add);
        }
        keys.removeAll(secret.values().keySet());
        keys.removeIf(
                key -> settings.isUnusable(key) || settings.value(key).equals(secret.present(key)));
        if (!keys.isEmpty()) {
            terminal.warning(
                    "the Secret %s differs from your settings, and stays as it is; to send your values: doudou svc deploy --replace-secret %s"
                            .formatted(secret.name(), String.join(",", keys)));
        }
    }

    /** Also in the Secrets of others, which {@link #warnOfDifferences} leaves alone. */
    private void warnOfProtections(Protections protections, Change own) {
        var read = new HashMap<>(Map.of(service, own));
        Function<String, Change> secrets =
                name -> read.computeIfAbsent(name, _ -> new Change(name, existing(name), Map.of()));
        var names = protections.differingIn(pods((name, key) -> secrets.apply(name).next(key)));
        if (!names.isEmpty()) {
            terminal.warning(
                    "a Secret gives the pods other security settings than the profile: %s; make them equal"
                            .formatted(String.join(", ", names)));
        }
    }

    private ContainerSettings pods(ContainerSettings.Secrets secrets) {
        return new ContainerSettings(manifest.tree(), manifest.tree().container(service), secrets);
    }

    private void warnOfKeylessSeeds(Change own) {
        if (!(manifest.provides(KEY) || own.has(KEY)) || sendsPlainGossip()) {
            return;
        }
        var seeds = pods(ContainerSettings.NO_SECRETS).text("GDD_MEM_SEED");
        var keyless = KeylessSeeds.among(seeds, service, kubectl);
        if (!keyless.isEmpty()) {
            terminal.warning(
                    "the nodes of %s have no gossip key, so those of %s cannot join them; add GDD_MEM_ENCRYPTION: \"understood\" to the ConfigMap in %s"
                            .formatted(String.join(", ", keyless), service, file.getFileName()));
        }
    }

    private boolean sendsPlainGossip() {
        var encryption = pods(ContainerSettings.NO_SECRETS).text("GDD_MEM_ENCRYPTION");
        return encryption.equalsIgnoreCase("understood");
    }

    private void warnOfHiddenFiles(Change secret) {
        Stream.concat(
                        secret.existing().at("data").members().keySet().stream(),
                        secret.values().keySet().stream())
                .distinct()
                .filter(key ->
                        manifest.sets(key + PodSettings.FILE)
                                && (manifest.sets(key) || manifest.importsSecret()))
                .forEach(key ->
                        terminal.warning(
                                "the pods do not read %1$s_FILE while they also get %1$s from the Secret %2$s"
                                        .formatted(key, secret.name())));
    }

    private void add(Change secret, String key) {
        if (secret.isForeign()) {
            throw new Failure(
                    "the pods need %s, and the Secret %s, which doudou did not create, lacks it; add it there"
                            .formatted(key, secret.name()));
        }
        if (!settings.isUnusable(key)) {
            secret.values().put(key, settings.value(key));
        } else if (key.equals(PodSettings.MANAGE_PASS)
                && system.isPresent()
                && !replaced.contains(key)) {
            secret.values().put(key, system.get().managementPassword());
        } else if (GENERATED.contains(key) && !(key.equals(KEY) && secret.name().equals(service))) {
            var bytes = new byte[GENERATED_BYTES];
            new SecureRandom().nextBytes(bytes);
            secret.values().put(key, HexFormat.of().formatHex(bytes));
        } else {
            throw withoutValue(key);
        }
    }

    private Failure withoutValue(String key) {
        var isSet = !settings.value(key).isEmpty();
        if (key.equals(PodSettings.DATABASE)) {
            return new Failure(
                    "the service needs a database that pods reach, and GDD_DB_URL names "
                            + (isSet ? "one of this machine" : "none"),
                    List.of(
                            "  GDD_DB_URL='jdbc:postgresql://db/shop?user=shop&password=...' doudou"
                                    + " svc deploy"));
        }
        return new Failure(
                "the pods need %s from the Secret %s, and it has %s"
                        .formatted(
                                key, service, isSet ? "a value for this machine only" : "no value"),
                List.of(
                        isRendered
                                ? "  Put it into .env.prod, and run with GDD_ENV=prod: doudou svc"
                                        + " render, and deploy"
                                : "  Put it into .env.prod, and run: GDD_ENV=prod doudou svc"
                                        + " deploy",
                        isRendered
                                ? "  If the pods do without it, leave it empty there, and run"
                                        + " doudou svc render."
                                : "  If the pods do without it, delete it from "
                                        + file.getFileName()));
    }

    /** Whether there are nodes, and neither their environment nor a ConfigMap names a key. */
    private static boolean isRunningWithoutNamedKey(List<KubeObject> running) {
        return !Workload.in(running).isEmpty() && !KeylessSeeds.namesKey(running);
    }

    /** In a rolling update old and new nodes meet, and must be able to read each other's gossip. */
    private void checkKeyChange(Change own, boolean usesShared) {
        if (own.had(KEY) && usesShared) {
            throw new Failure(
                    "the running nodes have the gossip key of the Secret %s; name it in place of %s in %s"
                            .formatted(service, GOSSIP, file.getFileName()));
        }
        if (own.had(KEY) || sendsPlainGossip()) {
            return;
        }
        if (manifest.provides(KEY)) {
            throw new Failure(
                    "the running nodes have no gossip key, so nodes with one could not join them",
                    List.of(
                            "  Add GDD_MEM_ENCRYPTION: \"understood\" to the ConfigMap in "
                                    + file.getFileName()
                                    + ", and deploy.",
                            "  When all services of the cluster have that, deploy them with"
                                    + " \"sent\", and then with \"demanded\".",
                            "  If the profile sets it, change it there at each step, too."));
        }
        // A Secret that was deleted may have had the key.
        terminal.warning(
                own.has(KEY)
                        ? "if the running nodes have no gossip key, new ones cannot join them; see"
                                + " GDD_MEM_ENCRYPTION"
                        : "the cluster has no GDD_MEM_KEY, so any pod can join it and receive"
                                + " calls");
    }

    /** Creates or changes the Secret of a service. */
    static void apply(Change change, String service, Kubectl kubectl, Terminal terminal) {
        var secret = Json.object();
        if (change.isNew()) {
            var labels = Json.object().put(MANAGED_BY, "doudou");
            // svc shutdown removes the Secrets with the service's label; others need the shared
            // one.
            labels.putIfNotEmpty(
                    "app",
                    List.of(service, Scraping.loginOf(service)).contains(change.name())
                            ? service
                            : "");
            secret.put("apiVersion", "v1").put("kind", "Secret");
            secret.put("metadata", Json.object().put("name", change.name()).put("labels", labels));
        } else {
            secret.putAll(change.existing());
        }
        var values = Json.object();
        change.values().forEach(values::put);
        secret.put("stringData", values);
        var verb = change.isNew() ? "create" : "replace";
        kubectl.runChecked(kubectl.program(verb, "-f", "-"), secret.compact());
        terminal.done(change.toString());
    }
}
