package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A program's place in its system, which an annotation of its workload records, and the names of
 * the Secrets that follow from it.
 */
record SystemMember(String system, String program) {

    private static final String[] MARK = {"metadata", "annotations", "doudou.io/program"};

    /** Empty outside a system, and for the objects of release 0.5.0. */
    static Optional<SystemMember> of(List<KubeObject> objects) {
        return objects.stream()
                .filter(KubeObject::isWorkload)
                .map(it -> it.json().at(MARK).text().split("/", 2))
                .filter(parts -> parts.length == 2)
                .findFirst()
                .map(parts -> new SystemMember(parts[0], parts[1]));
    }

    KubeObject marked(KubeObject workload) {
        return workload.with(Json.of(system + "/" + program), MARK);
    }

    /** Another program of the same system. */
    SystemMember sibling(String name) {
        return new SystemMember(system, name);
    }

    /** The Secret with all keys of the system. No pod reads it. */
    String allKeys() {
        return "doudou-system." + label(system);
    }

    /** The Secret with one of the keys that the programs share. */
    String shared(String purpose) {
        return allKeys() + "." + purpose;
    }

    /** The Secret with the program's private key, for its own pods. */
    String privateKey() {
        return allKeys() + ".private." + label(program);
    }

    /** The Secret with its public keys, for the pods that admit it; the key is its name. */
    String publicKeys() {
        return allKeys() + ".public." + label(program);
    }

    private static String label(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }
}
