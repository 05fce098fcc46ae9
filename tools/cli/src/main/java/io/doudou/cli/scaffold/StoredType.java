package io.doudou.cli.scaffold;

import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Names;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import javax.lang.model.SourceVersion;

/**
 * The entity type that a new service stores, guessed from its name: {@code UserService} has users,
 * {@code Orders} has orders, and a {@code Catalog} has items.
 *
 * @param type its Java name: {@code User}
 */
public record StoredType(String type) {

    private static final String ANY = "Item";

    private static final Pattern SERVICE = Pattern.compile("(Service|Svc|Server|Api|App)$");
    private static final Pattern LAST_WORD = Pattern.compile(".*?(\\p{Lu}\\p{Ll}+)$");

    /** Singular words that look like a plural. */
    private static final Pattern SINGULAR_ENDING = Pattern.compile(".*(ss|us|is)");

    private static final Pattern ONE_WORD = Pattern.compile("\\p{Lu}\\p{Ll}+");

    private static final Set<String> PEOPLE =
            Set.of(
                    "User",
                    "Customer",
                    "Member",
                    "Employee",
                    "Person",
                    "Patient",
                    "Student",
                    "Teacher",
                    "Driver",
                    "Contact",
                    "Author",
                    "Owner",
                    "Guest",
                    "Player");

    /** Types that the code of a new project uses already. */
    private static final Set<String> TAKEN =
            Set.of(
                    "Application",
                    "Kind",
                    "Name",
                    "Note",
                    "Database",
                    "Dialect",
                    "Option",
                    "Fault",
                    "Id",
                    "List",
                    "Main",
                    "Max",
                    "Min",
                    "Nullable",
                    "Page",
                    "Service",
                    "Settings",
                    "Table",
                    "Tables",
                    "Test");

    /** The type for a service interface. */
    static StoredType of(String service) {
        var rest = SERVICE.matcher(service).replaceFirst("");
        var word = LAST_WORD.matcher(rest);
        if (!word.matches()) {
            return new StoredType(ANY);
        }
        var one = singular(word.group(1));
        var isCountable = !rest.equals(service) || !one.equals(word.group(1));
        return new StoredType(isCountable && isFree(one, service) ? one : ANY);
    }

    /**
     * The type that the user chose with {@code --type}.
     *
     * @throws Failure when it is not one word, or conflicts with another name of the project
     */
    static StoredType chosen(String type, String service) {
        var name = Names.camel(type);
        if (ONE_WORD.matcher(name).matches() && !isFree(name, service)) {
            throw Failure.usageError(
                    "'%s' clashes with a name that the project needs; choose another noun, such as Product"
                            .formatted(type));
        }
        if (!ONE_WORD.matcher(name).matches()) {
            throw Failure.usageError(
                    "'"
                            + type
                            + "' is not a valid name for the stored type; choose one noun, such as"
                            + " Product");
        }
        return new StoredType(name);
    }

    private static boolean isFree(String type, String service) {
        return !type.equals(service)
                && !TAKEN.contains(type)
                && !SourceVersion.isKeyword(type.toLowerCase(Locale.ROOT))
                && !isInJavaLang(type);
    }

    private static boolean isInJavaLang(String type) {
        try {
            Class.forName("java.lang." + type);
            return true;
        } catch (ClassNotFoundException free) {
            return false;
        }
    }

    private static String singular(String word) {
        if (!word.endsWith("s") || SINGULAR_ENDING.matcher(word).matches()) {
            return word;
        }
        if (word.endsWith("ies") && word.length() > 4) {
            return word.substring(0, word.length() - 3) + "y";
        }
        var endsInSibilant =
                List.of("heroes", "echoes", "atoes", "sses", "xes", "ches", "shes").stream()
                        .anyMatch(word.toLowerCase(Locale.ROOT)::endsWith);
        return word.substring(0, word.length() - (endsInSibilant ? 2 : 1));
    }

    public static String plural(String word) {
        if (word.endsWith("y")
                && word.length() > 1
                && "aeiou".indexOf(word.charAt(word.length() - 2)) < 0) {
            return word.substring(0, word.length() - 1) + "ies";
        }
        var endsInSibilant =
                List.of("s", "x", "z", "ch", "sh", "hero", "echo", "ato").stream()
                        .anyMatch(word.toLowerCase(Locale.ROOT)::endsWith);
        return word + (endsInSibilant ? "es" : "s");
    }

    /** The words for templates. */
    Map<String, String> words() {
        var lower = type.toLowerCase(Locale.ROOT);
        return Map.of(
                "A",
                "AEIO".indexOf(type.charAt(0)) < 0 ? "A" : "An",
                "Subject",
                type,
                "subject",
                lower,
                "SUBJECT",
                type.toUpperCase(Locale.ROOT),
                "Subjects",
                plural(type),
                "subjects",
                plural(lower));
    }

    /** Names, descriptions and three examples of the columns. */
    Map<String, String> columns() {
        return PEOPLE.contains(type)
                ? Map.of(
                        "nameIs", "first and last name",
                        "detail", "phone",
                        "detailIs", "in international form",
                        "group", "dept",
                        "GROUP", "DEPT",
                        "groupIs", "department",
                        "groups", "departments",
                        "first", "\"Ada Lovelace\", \"+44 20 7946 0001\", \"engines\"",
                        "second", "\"Alan Turing\", \"+44 20 7946 0002\", \"engines\"",
                        "third", "\"Grace Hopper\", \"+1 202 555 0103\", \"compilers\"")
                : Map.of(
                        "nameIs", "what people call it",
                        "detail", "note",
                        "detailIs", "whatever else there is to say",
                        "group", "kind",
                        "GROUP", "KIND",
                        "groupIs", "kind",
                        "groups", "kinds",
                        "first", "\"First\", \"an example\", \"small\"",
                        "second", "\"Second\", \"an example, too\", \"small\"",
                        "third", "\"Third\", \"the last example\", \"large\"");
    }
}
