package io.doudou.interop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads the pod settings from a Kubernetes manifest that {@code doudou svc push} writes. */
record PodFile(String text) {

    private static final Pattern SETTING = Pattern.compile("(?m)^  (\\w+): \"(.*)\"$");

    private static final Pattern FIELD =
            Pattern.compile("- name: (\\w+)\\s+valueFrom:\\s+fieldRef:\\s+fieldPath: (\\S+)");

    private static final Pattern SECRET = Pattern.compile("(?m)^ +key: (\\w+)$");

    /** The value of every key of a Secret, as {@code svc deploy} might generate it. */
    static final String GENERATED = "5a".repeat(32);

    static PodFile read(Path file) throws IOException {
        return new PodFile(Files.readString(file));
    }

    /** The value of the first key of this name. */
    String value(String key) {
        return values(key).getFirst();
    }

    /** The values of all keys of this name, of which there is at least one. */
    List<String> values(String key) {
        var found = Pattern.compile("(?m)^[ -]*" + key + ": (\\S+)$").matcher(text);
        var values = found.results().map(it -> it.group(1)).toList();
        if (values.isEmpty()) {
            throw new AssertionError("no " + key + " in\n" + text);
        }
        return values;
    }

    /** The environment of a pod. */
    List<String> environment(String name, String address) {
        var environment = new ArrayList<String>();
        SETTING.matcher(text)
                .results()
                .forEach(it -> environment.add(it.group(1) + "=" + it.group(2)));
        SECRET.matcher(text)
                .results()
                .forEach(it -> environment.add(it.group(1) + "=" + GENERATED));
        FIELD.matcher(text)
                .results()
                .forEach(it ->
                        environment.add(it.group(1) + "=" + field(it.group(2), name, address)));
        return environment;
    }

    private static String field(String path, String name, String address) {
        return switch (path) {
            case "metadata.name" -> name;
            case "status.podIP" -> address;
            default -> throw new AssertionError("a pod has no field " + path);
        };
    }
}
