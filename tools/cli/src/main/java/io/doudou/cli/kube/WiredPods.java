package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.Wiring;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Gives the pods of a program the variables that follow from its system. A key becomes a reference
 * to a Secret that belongs to no revision, so files hold no key, and no rollback restores one.
 *
 * @param service the name of the container
 * @param variables as {@link Wiring} gives them; the keys in them are not used
 */
record WiredPods(SystemMember member, String service, Map<String, String> variables) {

    /** These variables are replaced by Kubernetes, so the files fit any pod and namespace. */
    static final String POD = "DOUDOU_POD";

    static final String NAMESPACE = "DOUDOU_NAMESPACE";

    /** The secrets that the programs share, by the names of their entries in the system's keys. */
    static final Map<String, String> SHARED =
            new TreeMap<>(
                    Map.of(
                            "console",
                            Wiring.CONSOLE_KEY,
                            "gateway",
                            SystemOptions.GATEWAY_KEY.key()));

    /** The objects with wired workloads, and the ConfigMap that these need. */
    List<KubeObject> in(List<KubeObject> objects) {
        var wired = new ArrayList<>(objects);
        wired.replaceAll(it -> it.isWorkload() ? wired(it) : it);
        if (!lists().isEmpty()) {
            // Kubernetes leaves $(NAME) as it is unless the variable exists.
            var empty = Json.object();
            lists().forEach(name -> empty.put(name, ""));
            wired.add(derived("v1", "ConfigMap", defaults(), service).with(empty, "data"));
        }
        return wired;
    }

    /** An object of a service that is in no file of the user. */
    static KubeObject derived(String version, String kind, String name, String service) {
        var labels = Json.object().put("app", service).put(PodSecrets.MANAGED_BY, "doudou");
        return KubeObject.named(version, kind, name).with(labels, "metadata", "labels");
    }

    private String defaults() {
        return service + "-lists";
    }

    private List<String> lists() {
        return Wiring.LISTS.stream().filter(variables::containsKey).toList();
    }

    private KubeObject wired(KubeObject workload) {
        var own = workload.container(service);
        var changed = own.copy();
        // The user's sources come later, so that they win.
        changed.putIfNotEmpty(
                "envFrom",
                Stream.concat(sources(), own.at("envFrom").elements().stream()).toList());
        changed.putIfNotEmpty("env", environment(own.at("env").elements()));
        return member.marked(workload.withContainer(service, changed));
    }

    private Stream<Json> sources() {
        var sources = new ArrayList<Json>();
        if (!lists().isEmpty()) {
            sources.add(source("configMapRef", defaults()));
        }
        SHARED.forEach((purpose, name) -> {
            if (variables.containsKey(name)) {
                sources.add(source("secretRef", member.shared(purpose)));
            }
        });
        if (variables.containsKey(SystemOptions.IDENTITY.key())) {
            sources.add(source("secretRef", member.privateKey()));
        }
        return sources.stream();
    }

    private static Json source(String kind, String name) {
        return Json.object().put(kind, Json.object().put("name", name));
    }

    private List<Json> environment(List<Json> own) {
        var all = new ArrayList<Json>();
        addWithField(Wiring.TRACE_NAMES, POD, "metadata.name", all);
        addWithField(SystemOptions.TLS_NAMES.key(), NAMESPACE, "metadata.namespace", all);
        all.addAll(own);
        var links = SystemOptions.WIRING.key();
        if (variables.containsKey(links)
                && own.stream().noneMatch(it -> it.at("name").text().equals(links))) {
            all.add(variable(links).put("value", variables.get(links).replace("$", "$$")));
        }
        for (var name : lists()) {
            var entries =
                    name.equals(SystemOptions.CALLERS.key())
                            ? addCallers(all)
                            : variables.get(name);
            all.add(variable(name).put("value", entries + ",$(" + ownEntries(name, all) + ")"));
        }
        return all;
    }

    private void addWithField(String name, String reference, String field, List<Json> all) {
        var value = variables.get(name);
        if (value != null) {
            var path = Json.object().put("fieldRef", Json.object().put("fieldPath", field));
            all.add(variable(reference).put("valueFrom", path));
            all.add(variable(name).put("value", value));
        }
    }

    /** Adds a variable with the public keys of each admitted program, and returns their list. */
    private String addCallers(List<Json> all) {
        var references = new ArrayList<String>();
        for (var caller : programsIn(variables.getOrDefault(SystemOptions.CALLERS.key(), ""))) {
            var name = "DOUDOU_CALLER_" + caller.toUpperCase(Locale.ROOT).replaceAll("\\W", "_");
            var key =
                    Json.object()
                            .put("name", member.sibling(caller).publicKeys())
                            .put("key", caller);
            all.add(variable(name).put("valueFrom", Json.object().put("secretKeyRef", key)));
            references.add("$(" + name + ")");
        }
        return String.join(",", references);
    }

    /** The names in a list such as {@code desk:KEY,partner:KEY}. */
    static List<String> programsIn(String callers) {
        return Stream.of(callers.split(","))
                .map(entry -> entry.strip().replaceFirst(":.*", ""))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** The variable with the user's entries. A container cannot have two of one name. */
    private static String ownEntries(String name, List<Json> all) {
        var other = "DOUDOU_OWN_" + name;
        all.replaceAll(it -> it.at("name").text().equals(name) ? it.copy().put("name", other) : it);
        return all.stream().anyMatch(it -> it.at("name").text().equals(other)) ? other : name;
    }

    private static Json.Members variable(String name) {
        return Json.object().put("name", name);
    }
}
