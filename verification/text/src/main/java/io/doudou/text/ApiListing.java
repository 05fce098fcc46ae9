package io.doudou.text;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checked-in listing of the API, which shows each addition in a diff and refuses changes that
 * break programs. {@code dev/api} runs {@link #main}, which rewrites it.
 */
public final class ApiListing {

    static final String FILE = "verification/api.txt";

    private static final String HEAD =
            """
            # The exported types and their members. Written by dev/api; see CONTRIBUTING.md.
            # @Api is for applications, @Spi for plugins, @Internal for generated code and other modules.
            """;
    private static final String INDENT = "    ";

    private final List<ExportedType> types;

    ApiListing(List<ExportedType> types) {
        this.types = types;
    }

    public static void main(String[] arguments) {
        var listing = new ApiListing(ExportedTypes.ofProject());
        var objections = listing.objections(SourceTree.read(FILE));
        if (!objections.isEmpty()) {
            objections.forEach(System.err::println);
            System.exit(1);
        }
        SourceTree.write(SourceTree.ROOT.resolve(FILE), listing.text());
    }

    String text() {
        var text = new StringBuilder(HEAD);
        for (var type : types) {
            text.append(
                    "\n%s %s %s\n"
                            .formatted(
                                    String.join("", type.marks()),
                                    type.name(),
                                    type.declaration()));
            type.members().forEach(member -> text.append(INDENT).append(member).append('\n'));
        }
        return text.toString();
    }

    /** The reasons why this listing may not replace an earlier one, each with what to do. */
    List<String> objections(String earlier) {
        var before = Entry.in(earlier);
        var now = Entry.in(text());
        return Stream.of(unmarked(), lost(before, now), newAbstract(before, now), exposed(now))
                .flatMap(found -> found)
                .toList();
    }

    /** The changes that break programs of a release, whatever that marked as experimental. */
    List<String> breaks(String released) {
        var before = Entry.in(released.replace(Declarations.EXPERIMENTAL, ""));
        var now = Entry.in(text().replace(Declarations.EXPERIMENTAL, ""));
        var open = before.stream().map(Entry::type).collect(Collectors.toSet());
        before.stream().filter(Entry::isSealedType).map(Entry::type).forEach(open::remove);
        var gone =
                before.stream()
                        .filter(entry -> !now.contains(entry) && !now.contains(entry.implemented()))
                        .map(entry -> entry + " was removed or changed. Keep it and deprecate it.");
        var demanded =
                now.stream()
                        .filter(entry -> entry.isAbstractMethod() && open.contains(entry.type()))
                        .filter(entry -> !before.contains(entry))
                        .map(entry ->
                                entry
                                        + " breaks existing implementations. Give it a"
                                        + " default.");
        return Stream.concat(gone, demanded).toList();
    }

    private Stream<String> unmarked() {
        return types.stream()
                .filter(type -> type.marks().size() != 1)
                .map(type ->
                        type.name()
                                + " needs exactly one of @Api, @Spi and @Internal (package"
                                + " io.doudou.api).");
    }

    private static Stream<String> lost(Set<Entry> before, Set<Entry> now) {
        return before.stream()
                .filter(entry -> !entry.isExperimental())
                .filter(entry -> !now.contains(entry) && !now.contains(entry.implemented()))
                .map(entry ->
                        entry
                                + (now.contains(entry.experimental())
                                        ? " cannot become experimental. Remove the mark."
                                        : " was removed or changed. Keep it and deprecate" + " it.")
                                + " If it was never released, delete its line from "
                                + FILE
                                + ".");
    }

    /** An experimental method without a body breaks the implementations of a stable type, too. */
    private static Stream<String> newAbstract(Set<Entry> before, Set<Entry> now) {
        var stable =
                before.stream()
                        .filter(entry -> !entry.isExperimental())
                        .map(Entry::type)
                        .collect(Collectors.toSet());
        return now.stream()
                .filter(entry -> entry.isAbstractMethod() && stable.contains(entry.type()))
                .filter(entry -> !before.contains(entry) && !before.contains(entry.experimental()))
                .map(entry ->
                        entry
                                + " breaks existing implementations. Give it a default. If"
                                + " the type was never released or is sealed, add the line"
                                + " to "
                                + FILE
                                + ".");
    }

    /** A stable member would promise the experimental types that it names. */
    private Stream<String> exposed(Set<Entry> now) {
        return types.stream()
                .filter(type -> type.declaration().endsWith(Declarations.EXPERIMENTAL))
                .flatMap(type ->
                        now.stream()
                                .filter(entry ->
                                        !entry.isExperimental() && entry.names(type.name()))
                                .map(entry ->
                                        entry
                                                + " names the experimental "
                                                + type.name()
                                                + ". Mark it, too."));
    }

    /** One line of a listing, without the mark and the deprecation, which may change. */
    private record Entry(String type, String declaration, boolean isExperimental) {

        private static final String ABSTRACT = "abstract ";

        static Set<Entry> in(String listing) {
            var entries = new LinkedHashSet<Entry>();
            var type = "";
            boolean isExperimentalType = false;
            for (var marked : listing.replace(Declarations.DEPRECATED, "").lines().toList()) {
                var line = marked.replace(Declarations.EXPERIMENTAL, "");
                boolean isMarked = !line.equals(marked);
                if (line.startsWith(INDENT)) {
                    entries.add(new Entry(type, line.strip(), isMarked || isExperimentalType));
                } else if (!line.isBlank() && !line.startsWith("#")) {
                    var words = line.split(" ", 3);
                    if (words.length < 3) {
                        throw new IllegalArgumentException(
                                FILE + " has a line that is neither a type nor a member: " + line);
                    }
                    type = words[1];
                    isExperimentalType = isMarked;
                    entries.add(new Entry(type, words[2], isMarked));
                }
            }
            return entries;
        }

        /** Types of the same package stand in a line without their package. */
        boolean names(String other) {
            var otherPackage = other.replaceFirst("\\.[A-Z].*", "");
            var name =
                    type.replaceFirst("\\.[A-Z].*", "").equals(otherPackage)
                            ? other.substring(other.lastIndexOf('.') + 1)
                            : other;
            return Pattern.compile("\\b" + Pattern.quote(name) + "\\b").matcher(declaration).find();
        }

        Entry experimental() {
            return new Entry(type, declaration, true);
        }

        boolean isSealedType() {
            return declaration.contains("sealed ");
        }

        boolean isAbstractMethod() {
            return declaration.contains(ABSTRACT) && declaration.contains("(");
        }

        Entry implemented() {
            return new Entry(type, declaration.replace(ABSTRACT, ""), isExperimental);
        }

        @Override
        public String toString() {
            return type + ": " + declaration;
        }
    }
}
