package io.doudou.cli.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.cli.project.Failure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The settings that a manifest gives its pods. Settings are found by their names, which occur
 * nowhere else, so the file may be edited freely, in YAML's block or flow style.
 */
record ManifestSettings(String text) {

    private static final Pattern COMMENT = Pattern.compile("(?m)(^|\\s)#.*");

    private static final Pattern KEY_REFERENCE =
            Pattern.compile(
                    "secretKeyRef:\\s*\\{?((?:\\s*(?:name|key|optional):\\s*[\\w.\"'-]+\\s*,?){1,3})");

    static ManifestSettings read(Path file) {
        try {
            return new ManifestSettings(Files.readString(file, ISO_8859_1));
        } catch (IOException failure) {
            throw new Failure("cannot read " + file + ": " + failure.getMessage(), failure);
        }
    }

    /** Whether a ConfigMap or the environment of a container has the setting, even if empty. */
    boolean sets(String name) {
        var variable = Pattern.compile("name:\\s*[\"']?" + Pattern.quote(name) + "(?![\\w.-])");
        return value(name).isPresent() || variable.matcher(content()).find();
    }

    /** Whether the manifest sets a secret, or the path of a file with it. */
    boolean provides(String name) {
        return sets(name) || sets(name + PodSettings.FILE);
    }

    /** The first word of the setting's value in a ConfigMap. */
    Optional<String> value(String name) {
        return valueIn(content(), name);
    }

    /** Whether the name occurs anywhere, comments included. */
    boolean mentions(String name) {
        return Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(text).find();
    }

    /** Whether the pods get all keys of a Secret. */
    boolean importsSecret() {
        return content().contains("secretRef:");
    }

    /** Whether they do not start without that Secret. */
    boolean requiresSecret(String secret) {
        var name = "secretRef:\\s*\\{?\\s*name:\\s*[\"']?" + Pattern.quote(secret) + "(?![\\w.-])";
        return Pattern.compile(name + "(?![\"',\\s]*optional:\\s*true)").matcher(content()).find();
    }

    /** The keys of a Secret without which the pods do not start. */
    Set<String> requiredKeys(String secret) {
        var keys = new TreeSet<String>();
        KEY_REFERENCE
                .matcher(content())
                .results()
                .map(found -> found.group(1))
                .filter(fields -> valueIn(fields, "name").equals(Optional.of(secret)))
                .filter(fields -> !valueIn(fields, "optional").equals(Optional.of("true")))
                .forEach(fields -> valueIn(fields, "key").ifPresent(keys::add));
        return keys;
    }

    private static Optional<String> valueIn(String yaml, String key) {
        var entry = "(?<![\\w.-])" + Pattern.quote(key) + "[\"']?:[ \\t]*[\"']?([^\\s\"',}]*)";
        return Pattern.compile(entry).matcher(yaml).results().findFirst().map(it -> it.group(1));
    }

    private String content() {
        return COMMENT.matcher(text).replaceAll("");
    }
}
