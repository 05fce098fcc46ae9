package io.doudou.cli.edit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The elements of a well-formed XML file with their positions, for changes in the file's own
 * indentation. An XML library would write the whole file again, and tells no exact positions.
 */
public final class XmlText {

    /** A comment, character data, an instruction, or a tag: its slash and its name. */
    private static final Pattern MARKUP =
            Pattern.compile(
                    "(?s)<!--.*?-->|<!\\[CDATA\\[.*?]]>|<\\?.*?\\?>|<(/?)([^\\s/>]++)(?:[^>\"']++|\"[^\"]*+\"|'[^']*+')*+>");

    private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
    private static final Pattern REST_OF_LINE = Pattern.compile("[ \\t]*+\\R");

    private final FileText file;
    private final List<Element> roots = new ArrayList<>();

    /**
     * An element.
     *
     * @param begin the position of its start tag
     * @param contentBegin the position after that tag
     * @param contentEnd the position of its end tag; {@code end} if it is one empty tag
     */
    public record Element(
            String name,
            int begin,
            int contentBegin,
            int contentEnd,
            int end,
            List<Element> children) {

        public Optional<Element> child(String childName) {
            return children.stream().filter(it -> it.name.equals(childName)).findFirst();
        }

        /** This element and all within it, in the order of the file. */
        public Stream<Element> all() {
            return Stream.concat(Stream.of(this), children.stream().flatMap(Element::all));
        }

        private boolean isEmptyTag() {
            return contentEnd == end;
        }
    }

    private record Open(int begin, int contentBegin, List<Element> children) {}

    public XmlText(FileText file) {
        this.file = file;
        var open = new ArrayDeque<>(List.of(new Open(0, 0, roots)));
        for (var tag = MARKUP.matcher(file.text()); tag.find(); ) {
            var name = tag.group(2);
            if (name == null) {
                continue;
            }
            int end = tag.end();
            if (tag.group(1).equals("/") && open.size() > 1) {
                var start = open.pop();
                var element =
                        new Element(
                                name,
                                start.begin,
                                start.contentBegin,
                                tag.start(),
                                end,
                                start.children);
                open.getFirst().children.add(element);
            } else if (tag.group().endsWith("/>")) {
                open.getFirst()
                        .children
                        .add(new Element(name, tag.start(), end, end, end, List.of()));
            } else {
                open.push(new Open(tag.start(), end, new ArrayList<>()));
            }
        }
    }

    public FileText file() {
        return file;
    }

    /**
     * The root element.
     *
     * @throws IllegalArgumentException if it has another name, or is an empty tag
     */
    public Element root(String name) {
        return roots.stream()
                .filter(root -> root.name().equals(name) && !root.isEmptyTag())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "it has no element <%s> with content, in UTF-8 or with a byte-order mark"
                                        .formatted(name)));
    }

    /** The content of an element without comments and surrounding space. Entities stay. */
    public String text(Element element) {
        var content = file.text().substring(element.contentBegin(), element.contentEnd());
        return COMMENT.matcher(content).replaceAll("").strip();
    }

    /** The text of a child; empty without one. */
    public String text(Element element, String child) {
        return element.child(child).map(this::text).orElse("");
    }

    /** A copy with another text in an element. Comments and space around the old text stay. */
    public XmlText withText(Element element, String text) {
        if (element.isEmptyTag()) {
            return opened(element, text);
        }
        var content = file.text().substring(element.contentBegin(), element.contentEnd());
        var bare = COMMENT.matcher(content).replaceAll(it -> " ".repeat(it.group().length()));
        int end = bare.stripTrailing().length();
        int begin = Math.min(end, bare.length() - bare.stripLeading().length());
        return replaced(element.contentBegin() + begin, element.contentBegin() + end, text);
    }

    /**
     * A copy with lines at the end of an element.
     *
     * @param depth 0 for the root element
     */
    public XmlText withLast(Element parent, int depth, String lines) {
        var own = step().repeat(depth);
        var content = lines.replaceAll("(?m)^", own + step());
        if (parent.isEmptyTag()) {
            return opened(parent, "\n" + content + own);
        }
        if (beginsLine(parent.contentEnd())) {
            int start = file.lineStart(parent.contentEnd());
            return replaced(start, start, content);
        }
        return replaced(parent.contentEnd(), parent.contentEnd(), "\n" + content + own);
    }

    /** A copy without an element, and without its lines if they have nothing else. */
    public XmlText without(Element element) {
        var rest = REST_OF_LINE.matcher(file.text()).region(element.end(), file.text().length());
        return beginsLine(element.begin()) && rest.lookingAt()
                ? replaced(file.lineStart(element.begin()), rest.end(), "")
                : replaced(element.begin(), element.end(), "");
    }

    /** The lines of an element with these lines in it. */
    public String element(String name, String lines) {
        return "<%s>\n%s</%s>\n".formatted(name, lines.replaceAll("(?m)^", step()), name);
    }

    private XmlText opened(Element empty, String content) {
        var tags = ">" + content + "</" + empty.name() + ">";
        return replaced(empty.end() - "/>".length(), empty.end(), tags);
    }

    private XmlText replaced(int begin, int end, String text) {
        return new XmlText(file.replace(begin, end, text));
    }

    /** One level of indentation: that of the first element in the root. */
    private String step() {
        return roots.stream()
                .flatMap(root -> root.children().stream())
                .findFirst()
                .map(Element::begin)
                .filter(this::beginsLine)
                .map(this::before)
                .orElse("  ");
    }

    private boolean beginsLine(int position) {
        return before(position).isBlank();
    }

    private String before(int position) {
        return file.text().substring(file.lineStart(position), position);
    }
}
