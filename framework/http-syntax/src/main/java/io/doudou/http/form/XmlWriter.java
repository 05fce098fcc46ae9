package io.doudou.http.form;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import io.doudou.codec.XmlForm;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Writes the values of codecs as XML, which {@link XmlTree} reads: members of objects are elements
 * or attributes, and null is left out. For one thread and one document.
 */
public final class XmlWriter extends JsonWriter {

    private static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>";

    private final StringBuilder out = new StringBuilder(DECLARATION);
    private final Deque<Open> open = new ArrayDeque<>();

    /** How the next value is written. */
    private XmlForm form;

    /** Whether a text or the key of a map had a character that XML forbids. */
    private boolean isAltered;

    /**
     * An object or a list whose end has not been written.
     *
     * @param name of the element around it; empty: none
     * @param attributes the position in its start tag where attributes are inserted
     * @param each how the elements of a list are written
     */
    private record Open(String name, int attributes, XmlForm each) {}

    private XmlWriter(XmlForm form) {
        this.form = form;
    }

    /**
     * The whole document of one value.
     *
     * @param name of the outermost element, or of each element of a list, which has {@code list}
     *     around it
     */
    public static <T extends @Nullable Object> byte[] write(
            String name, JsonCodec<T> codec, T value) {
        boolean isList = value instanceof Iterable;
        var out = new XmlWriter(isList ? new XmlForm("list", name, false) : XmlForm.of(name));
        codec.write(out, value);
        if (out.isAltered) {
            System.getLogger(XmlWriter.class.getName())
                    .log(
                            Level.WARNING,
                            "the XML of {0} differs from its value, because XML forbids characters"
                                    + " of a text or a key: ask for JSON, or refuse such values",
                            name);
        }
        return out.out.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void beginObject() {
        begin(form.name(), form);
    }

    @Override
    public void endObject() {
        end();
    }

    @Override
    public void beginList() {
        boolean isWrapped = !form.elements().isEmpty();
        // The elements of a list within another one need an element around them.
        var each = XmlForm.of(isWrapped ? form.elements() : form.name());
        begin(isWrapped ? form.name() : "", new XmlForm(each.name(), each.name(), false));
        form = open.getFirst().each();
    }

    @Override
    public void endList() {
        end();
    }

    private void begin(String name, XmlForm each) {
        if (open.size() >= JsonReader.DEPTH_MAX) {
            throw new IllegalArgumentException("the value is nested too deeply for XML");
        }
        if (!name.isEmpty()) {
            out.append('<').append(name);
        }
        open.push(new Open(name, out.length(), each));
        out.append(name.isEmpty() ? "" : ">");
    }

    private void end() {
        var name = open.pop().name();
        if (!name.isEmpty()) {
            out.append("</").append(name).append('>');
        }
        next();
    }

    /** Prepares for the next list element; in an object, {@code name} sets the form instead. */
    private void next() {
        form = open.isEmpty() ? form : open.getFirst().each();
    }

    @Override
    public void name(JsonFields fields, int index) {
        form = fields.xml(index);
    }

    @Override
    public void name(String name) {
        form = XmlForm.of(name);
        isAltered |= !form.name().equals(name);
    }

    @Override
    public void nullValue() {
        if (open.isEmpty()) {
            value("");
        }
    }

    @Override
    public void value(String value) {
        var text = escaped(value);
        if (form.isAttribute() && !open.isEmpty()) {
            addAttribute(" " + form.name() + "=\"" + text + "\"");
        } else {
            out.append('<').append(form.name()).append('>').append(text);
            out.append("</").append(form.name()).append('>');
        }
        next();
    }

    private void addAttribute(String text) {
        var around = open.pop();
        out.insert(around.attributes(), text);
        int next = around.attributes() + text.length();
        open.push(new Open(around.name(), next, around.each()));
    }

    /** Characters that XML forbids, and unpaired surrogates, become U+FFFD. */
    private String escaped(String text) {
        var escaped = new StringBuilder(text.length());
        text.codePoints()
                .forEach(each -> {
                    switch (each) {
                        case '&' -> escaped.append("&amp;");
                        case '<' -> escaped.append("&lt;");
                        case '>' -> escaped.append("&gt;");
                        case '"' -> escaped.append("&quot;");
                        case '\t', '\n', '\r' -> escaped.append("&#").append(each).append(';');
                        default -> {
                            isAltered |= !isInXml(each);
                            escaped.appendCodePoint(isInXml(each) ? each : 0xFFFD);
                        }
                    }
                });
        return escaped.toString();
    }

    private static boolean isInXml(int point) {
        return point >= ' '
                && (point < 0xD800 || point > 0xDFFF)
                && point != 0xFFFE
                && point != 0xFFFF;
    }

    @Override
    public void value(boolean value) {
        value(Boolean.toString(value));
    }

    @Override
    public void value(long value) {
        value(Long.toString(value));
    }

    @Override
    public void value(float value) {
        value(Float.toString(value));
    }

    @Override
    public void value(double value) {
        value(Double.toString(value));
    }

    @Override
    public void value(BigDecimal value) {
        value(value.toString());
    }

    @Override
    public void value(BigInteger value) {
        value(value.toString());
    }

    @Override
    public void text(byte[] utf8, int from, int to) {
        value(new String(utf8, from, to - from, StandardCharsets.UTF_8));
    }

    @Override
    public <T> void scalar(Scalar<T> scalar, T value) {
        value(scalar.format(value));
    }

    @Override
    public <T> void plain(Scalar<T> scalar, T value) {
        value(scalar.format(value));
    }

    @Override
    public void raw(byte[] json) {
        any(DeepObjects.parse(json, ""));
    }

    @Override
    public <T extends @Nullable Object> void list(
            Iterable<? extends T> values, JsonCodec.Write<? super T> element) {
        beginList();
        values.forEach(value -> element.write(this, value));
        endList();
    }

    @Override
    public <T extends @Nullable Object> void map(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value) {
        beginObject();
        members(values, value);
        endObject();
    }

    @Override
    public <T extends @Nullable Object> void rest(
            JsonFields fields,
            int index,
            Map<String, ? extends T> values,
            JsonCodec.Write<? super T> value) {
        members(values, value);
    }

    private <T extends @Nullable Object> void members(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value) {
        values.forEach((name, member) -> {
            name(name);
            value.write(this, member);
        });
    }

    @Override
    public int length() {
        return out.length();
    }
}
