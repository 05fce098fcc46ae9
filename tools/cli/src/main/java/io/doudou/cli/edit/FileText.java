package io.doudou.cli.edit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.nio.charset.Charset;
import java.util.regex.Pattern;

/**
 * The content of a file, for changes in ASCII that keep every other byte. Unless the file is in
 * UTF-16, each byte is one character, so its real encoding does not matter.
 *
 * @param mark the byte-order mark, or nothing
 */
public record FileText(String mark, String text, Charset charset) {

    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";
    private static final Pattern LINE_END = Pattern.compile("\r\n|\n|\r");

    public static FileText of(byte[] bytes) {
        var raw = new String(bytes, ISO_8859_1);
        if (raw.startsWith("\u00ff\u00fe") || raw.startsWith("\u00fe\u00ff")) {
            var charset = raw.startsWith("\u00ff") ? UTF_16LE : UTF_16BE;
            return new FileText("\ufeff", new String(bytes, charset).substring(1), charset);
        }
        var mark = raw.startsWith(UTF_8_MARK) ? UTF_8_MARK : "";
        return new FileText(mark, raw.substring(mark.length()), ISO_8859_1);
    }

    public byte[] bytes() {
        return (mark + text).getBytes(charset);
    }

    /** A copy with {@code lines} in place of a range; their line ends become those of the file. */
    public FileText replace(int begin, int end, String lines) {
        var first = LINE_END.matcher(text);
        var own = lines.replace("\n", first.find() ? first.group() : "\n");
        return new FileText(mark, text.substring(0, begin) + own + text.substring(end), charset);
    }

    /** The line of a position; the first is 1. */
    public int lineNumber(int position) {
        return 1 + (int) LINE_END.matcher(text).region(0, position).results().count();
    }

    /** The position at which the line of another position begins. */
    public int lineStart(int position) {
        return Math.max(text.lastIndexOf('\n', position - 1), text.lastIndexOf('\r', position - 1))
                + 1;
    }
}
