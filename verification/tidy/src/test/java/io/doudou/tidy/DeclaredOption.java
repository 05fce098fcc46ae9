package io.doudou.tidy;

import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;

import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.text.SourceTree;

import java.nio.file.Files;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An option as the code declares it.
 *
 * @param constant the constant that holds it
 * @param comment the documentation comment above the constant, empty when there is none
 */
record DeclaredOption(Option<?> option, JavaField constant, String comment) {

    private static final Pattern LINK = Pattern.compile("\\{@link\\s+(\\w*)#(\\w+)}");
    private static final Pattern TAG = Pattern.compile("\\{@\\w+\\s+([^}]*)}");

    /** The words that begin a comment's sentence about a machine-dependent default. */
    private static final Pattern MACHINE_DEPENDENT = Pattern.compile("Unless[\\s*]+chosen");

    /** Every option that a running service reads, in the order of their names. */
    static List<DeclaredOption> all() {
        return Compiled.classes(ProjectModule.RUNNING).stream()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getRawType().isEquivalentTo(Option.class))
                .filter(field -> field.getModifiers().contains(JavaModifier.STATIC))
                .filter(field -> !field.isAnnotatedWith(Deprecated.class))
                .map(field -> new DeclaredOption(value(field), field, comment(field)))
                // An exported constant may describe an option that a lower module declares.
                .collect(
                        Collectors.toMap(
                                DeclaredOption::option,
                                each -> each,
                                (one, alias) -> one.comment.isEmpty() ? alias : one,
                                IdentityHashMap::new))
                .values()
                .stream()
                .sorted((one, other) -> one.option.key().compareTo(other.option.key()))
                .toList();
    }

    /** Its row in the table of the documentation. */
    String row(List<DeclaredOption> all) {
        return "| `%s` | %s | %s | %s |"
                .formatted(option.key(), defaultValue(), option.rule(), description(all));
    }

    /** The default as an operator would write it, unless the comment calls it machine-dependent. */
    private String defaultValue() {
        var shown = Settings.none().list(List.of(option)).getFirst().fallback();
        return shown.isEmpty() || MACHINE_DEPENDENT.matcher(comment).find()
                ? ""
                : "`" + shown + "`";
    }

    /** The comment as plain text, with references to other options replaced by their keys. */
    private String description(List<DeclaredOption> all) {
        var text = comment.replaceAll("\\n\\s*\\*", "\n").replaceAll("<p>", "");
        var named = LINK.matcher(text).replaceAll(link -> "`" + key(all, link) + "`");
        return TAG.matcher(named).replaceAll("`$1`").replaceAll("\\s+", " ").strip();
    }

    /** The key of the option that a link names; without a class, the link is to this one's. */
    private String key(List<DeclaredOption> all, MatchResult link) {
        var owner = link.group(1).isEmpty() ? constant.getOwner().getSimpleName() : link.group(1);
        return all.stream()
                .filter(other -> other.constant.getOwner().getSimpleName().equals(owner))
                .filter(other -> other.constant.getName().equals(link.group(2)))
                .findFirst()
                .map(other -> other.option.key())
                .orElse(link.group(2));
    }

    private static Option<?> value(JavaField declared) {
        try {
            var field = declared.reflect();
            field.setAccessible(true);
            return (Option<?>) field.get(null);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(declared.getFullName(), e);
        }
    }

    private static String comment(JavaField field) {
        var file = field.getOwner().getName().replaceAll("\\$.*", "").replace('.', '/') + ".java";
        var comment =
                Pattern.compile(
                        "(?s)/\\*\\*((?:(?!\\*/).)*)\\*/\\s*[\\w ]*Option<[^=;]*>\\s+"
                                + field.getName()
                                + "\\b");
        return ProjectModule.RUNNING.stream()
                .map(module -> module.source(file))
                .filter(Files::exists)
                .map(SourceTree::read)
                .flatMap(source -> comment.matcher(source).results())
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
    }
}
