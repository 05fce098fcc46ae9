package io.doudou.cli.project;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;

import javax.lang.model.SourceVersion;

/**
 * The names of a new project, derived from its folder: {@code hello-world} has the interface {@code
 * HelloWorld} in the package {@code helloworld}.
 *
 * @param project the folder's name, which names the Maven artifacts
 * @param type the simple name of the service interface
 * @param packageName the package of the interface; the implementation is in {@code .service} below
 *     it
 */
public record Names(String project, String type, String packageName) {

    /**
     * Derives the names from a folder.
     *
     * @param packageName chosen by the user; empty: made from the folder's name
     * @throws Failure when they are not valid in Java
     */
    public static Names of(String folder, Optional<String> packageName) {
        var latin = latin(folder);
        var type = camel(latin);
        if (!SourceVersion.isName(type)) {
            throw Failure.usageError(
                    "no Java name can be made of the folder name '"
                            + folder
                            + "'; begin it with a letter from a to z, such as user-service");
        }
        var chosen = packageName.orElse(type.toLowerCase(Locale.ROOT));
        if (!SourceVersion.isName(chosen, SourceVersion.latest())) {
            throw Failure.usageError(
                    "'" + chosen + "' cannot be a package; choose one: --package com.shop.user");
        }
        return new Names(artifact(latin), type, chosen);
    }

    /**
     * Removes diacritics, which Maven does not allow in names: {@code bücher} becomes {@code
     * bucher}.
     */
    private static String latin(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFD)
                .replaceAll("\\p{M}+", "")
                .replace("ß", "ss")
                .replace("æ", "ae")
                .replace("ø", "o")
                .replace("ł", "l");
    }

    /** Upper camel case by the rules of go-doudou. */
    public static String camel(String text) {
        var camel = new StringBuilder();
        var capital = true;
        for (var character : text.strip().toCharArray()) {
            if (isLetter(character)) {
                camel.append(capital ? Character.toUpperCase(character) : character);
                capital = false;
            } else if (character >= '0' && character <= '9') {
                camel.append(character);
                capital = true;
            } else {
                capital = "_ -.".indexOf(character) >= 0;
            }
        }
        return camel.toString();
    }

    private static boolean isLetter(char character) {
        return (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z');
    }

    /**
     * Replaces characters that Maven does not allow: all but letters, digits, dots, dashes and
     * underscores.
     */
    private static String artifact(String folder) {
        return folder.strip().replaceAll("[^A-Za-z0-9_.-]+", "-");
    }

    /**
     * The name of the service in settings and registries: {@code usersvc} for {@code userservice}.
     */
    public String service() {
        var lower = type.toLowerCase(Locale.ROOT);
        return lower.endsWith("service")
                ? lower.substring(0, lower.length() - "service".length()) + "svc"
                : lower;
    }

    /** The package as folders: {@code com/shop/user}. */
    public String packagePath() {
        return packageName.replace('.', '/');
    }

    /** The part of a qualified name before its last dot; empty for the unnamed package. */
    public static String packageOf(String type) {
        return type.substring(0, Math.max(0, type.lastIndexOf('.')));
    }

    /** The part of a qualified name after its last dot. */
    public static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
