import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Copies the manual into the zip, and leaves no dead link in it. This step follows those that add
 * files, because it keeps only links to what the zip has.
 */
final class Manual {

    /** These have the same path in the zip as in the source tree. */
    private static final List<String> SHIPPED =
            List.of("docs", "CHANGELOG.md", "verification/benchmarks/RESULTS.md");

    private static final String README = "README.md";
    private static final String INSTALL = "docs/guides/install.md";

    private static final String BLOCK = "(?ms:^ *```.*?^ *```$)";
    private static final String SPAN = "`[^`\\n]*`";
    private static final String TARGET = "]\\((?![a-z]+:)([^)#\\s]*)(#[^)\\s]*)?\\)";

    /** Code comes first, so that a link inside of it stays as it is. */
    private static final Pattern CODE_OR_LINK =
            Pattern.compile(BLOCK + "|" + SPAN + "|!?\\[((?:" + SPAN + "|[^]\\[`]++)*+)" + TARGET);

    /** Ignores the text of a link, so it also finds one that {@link #CODE_OR_LINK} cannot read. */
    private static final Pattern CODE_OR_TARGET =
            Pattern.compile(BLOCK + "|" + SPAN + "|" + TARGET);

    private static final Pattern CODE_OR_HEADING = Pattern.compile(BLOCK + "|(?m:^#+ +(.+)$)");

    private final Build build;

    Manual(Build build) {
        this.build = build;
    }

    void write() throws IOException {
        for (var name : SHIPPED) {
            FileTree.copy(build.source(name), build.release(name));
        }
        FileTree.copy(build.source(INSTALL), build.release(README));
        var pages =
                FileTree.files(build.release()).stream()
                        .filter(file -> file.toString().endsWith(".md"))
                        .filter(page -> !page.startsWith(build.release("licenses")))
                        .toList();
        for (var page : pages) {
            FileTree.edit(page, text -> relinked(page, text));
        }
        requireNoDeadLinks(pages);
    }

    private String relinked(Path page, String text) {
        return CODE_OR_LINK
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(replacement(page, found)));
    }

    private String replacement(Path page, MatchResult link) {
        var file = link.group(2);
        if (file == null || file.isEmpty()) {
            return link.group();
        }
        var origin = page.equals(build.release(README)) ? build.release(INSTALL) : page;
        var target = origin.resolveSibling(file).normalize();
        var name = relative(build.release(), target);
        // The zip's README is another page than that of the source tree.
        var isShipped = Files.exists(target) && !name.equals(README);
        if (!isShipped && Files.exists(build.source(name))) {
            return plainText(link.group(1), name);
        }
        return link.group().replace("](" + file, "](" + relative(page.getParent(), target));
    }

    private static String plainText(String text, String file) {
        return text.replace("`", "").equals(file)
                ? "`%s` (in the source tree)".formatted(file)
                : "%s (`%s` in the source tree)".formatted(text, file);
    }

    private void requireNoDeadLinks(List<Path> pages) throws IOException {
        var dead = new ArrayList<String>();
        for (var page : pages) {
            for (var link : CODE_OR_TARGET.matcher(Files.readString(page)).results().toList()) {
                if (link.group(1) != null && !exists(page, link.group(1), link.group(2))) {
                    dead.add(relative(build.release(), page) + ": " + link.group().substring(1));
                }
            }
        }
        if (!dead.isEmpty()) {
            throw new Refused(
                    "these links lead nowhere in the zip; correct them in the source tree\n"
                            + String.join("\n", dead));
        }
    }

    private boolean exists(Path page, String file, String anchor) throws IOException {
        var target = file.isEmpty() ? page : page.resolveSibling(file).normalize();
        if (!target.startsWith(build.release()) || !Files.exists(target)) {
            return false;
        }
        return anchor == null || (Files.isRegularFile(target) && anchors(target).contains(anchor));
    }

    /** The anchors that Markdown renderers generate for headings. */
    private static List<String> anchors(Path page) throws IOException {
        return CODE_OR_HEADING
                .matcher(Files.readString(page))
                .results()
                .filter(found -> found.group(1) != null)
                .map(heading -> heading.group(1).strip().toLowerCase(Locale.ROOT))
                .map(title -> "#" + title.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
                .toList();
    }

    private static String relative(Path folder, Path file) {
        var path = folder.relativize(file).toString().replace('\\', '/');
        return path.isEmpty() ? "." : path;
    }
}
