package io.doudou.cli.kube;

import io.doudou.codec.tree.Json;

import java.util.stream.Stream;

/**
 * Says which objects of the cluster are those of one manifest.
 *
 * @param owner the result of {@link ManifestFile#owner}
 */
record Ownership(String owner) {

    static final String ANNOTATION = "doudou.io/owner";

    KubeObject marked(KubeObject object) {
        return object.with(Json.of(owner), "metadata", "annotations", ANNOTATION);
    }

    static boolean hasMark(KubeObject live) {
        return !mark(live).isEmpty();
    }

    boolean isMarked(KubeObject live) {
        return mark(live).equals(owner);
    }

    /**
     * Releases up to 0.2.0 set no mark. Their objects are known by kubectl's server-side apply, and
     * by the labels of the file.
     */
    boolean owns(KubeObject live, KubeObject wanted) {
        if (hasMark(live)) {
            return isOfSameService(live);
        }
        return FieldManagers.wasApplied(live)
                && Stream.of("app", PodSecrets.MANAGED_BY)
                        .allMatch(name -> label(live, name).equals(label(wanted, name)));
    }

    /** Whether any file of the same service has deployed the object. */
    private boolean isOfSameService(KubeObject live) {
        return mark(live).replaceFirst("\\..*", "").equals(owner.replaceFirst("\\..*", ""));
    }

    /** Names an object with the service or the programs that have written it. */
    static String describe(KubeObject live) {
        return mark(live).isEmpty()
                ? "%s (written by %s)".formatted(live, String.join(", ", FieldManagers.names(live)))
                : "%s (deployed for %s)".formatted(live, mark(live));
    }

    private static String mark(KubeObject live) {
        return live.json().at("metadata", "annotations", ANNOTATION).text();
    }

    private static String label(KubeObject object, String name) {
        return object.json().at("metadata", "labels", name).text();
    }
}
