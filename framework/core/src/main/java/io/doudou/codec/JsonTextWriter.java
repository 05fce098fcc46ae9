package io.doudou.codec;

import io.doudou.memory.Decoding;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Writes JSON as text.
 *
 * <p>Written by hand because every response passes through here: a page of ten users of 600 bytes
 * takes about 0.6 of the time and 0.3 of the garbage of Jackson's generator.
 */
final class JsonTextWriter extends JsonWriter {

    /** Enough for most responses; a longer one doubles it. */
    private static final int INITIAL_BYTES = 1024;

    /** A pool of writers, so that their buffers are reused. */
    private static final Idle<JsonTextWriter> POOL = new Idle<>();

    /** A writer that has grown beyond this is not kept. */
    private static final int POOLED_BYTES_MAX = 1 << 16;

    /** The longest array that every JVM can create. */
    private static final int BYTES_MAX = Integer.MAX_VALUE - 8;

    private static final TextConstant NULL = TextConstant.of("null");
    private static final TextConstant TRUE = TextConstant.of("true");
    private static final TextConstant FALSE = TextConstant.of("false");

    private byte[] bytes = new byte[INITIAL_BYTES];
    private int end;
    private int depth;

    /** Whether a value precedes in the same list or object. */
    private boolean needsComma;

    /** See {@link JsonCodec#exactNumbers}. */
    private boolean hasExactNumbers;

    /** See {@link NonFinite}. */
    private boolean allowsNonFinite;

    /** The next list or map, if parts of it are to be written as they were received. */
    private @Nullable ChangedCollection expected;

    /** Is told of each buffer; null if they are not counted. */
    private @Nullable LongConsumer memory;

    /** Whether {@link #memory} counts only buffers, and not the finished document. */
    private boolean releasesDocument;

    private JsonTextWriter() {}

    /** Takes a writer from the pool, or creates one. */
    static JsonTextWriter begin() {
        var pooled = POOL.take();
        return pooled == null ? new JsonTextWriter() : pooled;
    }

    /** The document; the writer cannot be used after it. */
    byte[] finish() {
        report(end);
        var json = Arrays.copyOf(bytes, end);
        report(releasesDocument ? -(long) bytes.length - end : -bytes.length);
        memory = null;
        if (bytes.length <= POOLED_BYTES_MAX) {
            end = 0;
            needsComma = false;
            hasExactNumbers = false;
            allowsNonFinite = false;
            expected = null;
            POOL.put(this);
        }
        return json;
    }

    /** The text so far. */
    byte[] unfinished() {
        return Arrays.copyOf(bytes, end);
    }

    void reportTo(LongConsumer counter) {
        memory = counter;
        report(bytes.length);
    }

    private void report(long count) {
        if (memory != null) {
            memory.accept(count);
        }
    }

    void allowNonFinite() {
        allowsNonFinite = true;
    }

    void useExactNumbers() {
        hasExactNumbers = true;
    }

    /** Announces the collection that the codec writes next; null if it is an ordinary value. */
    void expect(@Nullable ChangedCollection collection) {
        expected = collection;
    }

    @Override
    public void beginObject() {
        begin('{');
    }

    @Override
    public void endObject() {
        close('}');
    }

    @Override
    public void beginList() {
        begin('[');
    }

    @Override
    public void endList() {
        close(']');
    }

    @Override
    public void name(JsonFields fields, int index) {
        var field = fields.get(index);
        var start = needsComma ? field.later() : field.first();
        ensure(start.length() + TextConstant.SPILL_MAX);
        end = start.write(bytes, end);
        needsComma = false;
    }

    @Override
    public void name(String name) {
        value(name);
        ensure(1);
        bytes[end++] = ':';
        needsComma = false;
    }

    @Override
    public <T extends @Nullable Object> void rest(
            JsonFields fields,
            int index,
            Map<String, ? extends T> values,
            JsonCodec.Write<? super T> value) {
        this.<T>entries(values, value);
    }

    @Override
    public void nullValue() {
        constant(NULL);
    }

    @Override
    public void value(boolean value) {
        constant(value ? TRUE : FALSE);
    }

    @Override
    public void value(long value) {
        separate(JsonText.LONG_CHARS_MAX);
        end = JsonText.writeLong(value, bytes, end);
    }

    @Override
    public void value(float value) {
        if (!Float.isFinite(value)) {
            nonFinite(value);
            return;
        }
        literal(JsonText.ascii(hasExactNumbers ? Numbers.plain(value) : Float.toString(value)));
    }

    @Override
    public void value(double value) {
        if (!Double.isFinite(value)) {
            nonFinite(value);
            return;
        }
        literal(JsonText.ascii(hasExactNumbers ? Numbers.plain(value) : Double.toString(value)));
    }

    private void nonFinite(double value) {
        if (!allowsNonFinite) {
            throw new IllegalArgumentException("JSON has no number " + value);
        }
        value(Double.toString(value));
    }

    @Override
    public void value(BigDecimal value) {
        literal(JsonText.ascii(hasExactNumbers ? Numbers.plain(value) : value.toString()));
    }

    @Override
    public void value(BigInteger value) {
        literal(JsonText.ascii(value.toString()));
    }

    @Override
    public void quoted(long value) {
        value(Long.toString(value));
    }

    @Override
    public void quoted(BigInteger value) {
        value(value.toString());
    }

    @Override
    public void quoted(BigDecimal value) {
        value(value.toPlainString());
    }

    @Override
    public void value(String value) {
        int length = value.length();
        separate(length + 2);
        var out = bytes;
        int at = end;
        out[at++] = '"';
        int i = 0;
        for (; i < length; i++) {
            char c = value.charAt(i);
            if (!JsonText.isPlain(c)) {
                break;
            }
            out[at++] = (byte) c;
        }
        end = at;
        if (i < length) {
            writeFrom(value, i);
        }
        bytes[end++] = '"';
    }

    @Override
    public void text(byte[] utf8, int from, int to) {
        if (Utf8.firstInvalidByte(utf8, from, to) >= 0) {
            throw new IllegalArgumentException("a string is not UTF-8");
        }
        separate(to - from + 2);
        bytes[end++] = '"';
        int i = from;
        while (i < to && JsonText.isPlain((char) (utf8[i] & 0xFF))) {
            bytes[end++] = utf8[i++];
        }
        while (i < to) {
            ensure(JsonText.CHAR_BYTES_MAX + to - i + 1);
            byte each = utf8[i++];
            if (each < 0) {
                bytes[end++] = each;
            } else {
                end = JsonText.writeCodePoint(each, bytes, end);
            }
        }
        bytes[end++] = '"';
    }

    @Override
    public <T> void scalar(Scalar<T> scalar, T value) {
        value(scalar.format(value));
    }

    @Override
    public <T> void plain(Scalar<T> scalar, T value) {
        var text = scalar.format(value);
        if (scalar.isLiteral() && !NonFinite.isName(text)) {
            literal(JsonText.ascii(text));
        } else {
            value(text);
        }
    }

    @Override
    public void raw(byte[] json) {
        literal(json);
    }

    @Override
    public <T extends @Nullable Object> void list(
            Iterable<? extends T> values, JsonCodec.Write<? super T> element) {
        begin('[');
        var changed = takeExpected(values);
        if (changed != null) {
            changed.<T>writeElements(this, values, element);
        } else {
            for (var value : values) {
                element.write(this, value);
            }
        }
        close(']');
    }

    @Override
    public <T extends @Nullable Object> void map(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value) {
        begin('{');
        this.<T>entries(values, value);
        close('}');
    }

    @Override
    public int length() {
        return end;
    }

    private <T extends @Nullable Object> void entries(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value) {
        var changed = takeExpected(values);
        if (changed != null) {
            changed.<T>writeEntries(this, values, value);
            return;
        }
        for (var entry : values.entrySet()) {
            name(entry.getKey());
            value.write(this, entry.getValue());
        }
    }

    private @Nullable ChangedCollection takeExpected(Object collection) {
        var changed = expected;
        if (changed == null) {
            return null;
        }
        expected = null;
        return changed.value() == collection ? changed : null;
    }

    private void begin(char bracket) {
        if (++depth > JsonReader.DEPTH_MAX) {
            throw new IllegalArgumentException(
                    "the value is nested deeper than "
                            + JsonReader.DEPTH_MAX
                            + " lists and objects");
        }
        separate(1);
        bytes[end++] = (byte) bracket;
        needsComma = false;
    }

    private void close(char bracket) {
        depth--;
        ensure(1);
        bytes[end++] = (byte) bracket;
        needsComma = true;
    }

    private void constant(TextConstant text) {
        separate(text.length() + TextConstant.SPILL_MAX);
        end = text.write(bytes, end);
    }

    private void literal(byte[] ascii) {
        separate(ascii.length);
        System.arraycopy(ascii, 0, bytes, end, ascii.length);
        end += ascii.length;
    }

    /** Writes a comma before a value if necessary, and makes space for the value. */
    private void separate(int count) {
        ensure(count + 1);
        if (needsComma) {
            bytes[end++] = ',';
        }
        needsComma = true;
    }

    /** Writes any characters, and leaves space for one byte more. */
    private void writeFrom(String text, int from) {
        int i = from;
        while (i < text.length()) {
            ensure(JsonText.CHAR_BYTES_MAX + 1);
            int point = text.codePointAt(i);
            end = JsonText.writeCodePoint(point, bytes, end);
            i += Character.charCount(point);
        }
    }

    private void ensure(int count) {
        if (bytes.length - end < count) {
            grow(count);
        }
    }

    private void grow(int count) {
        int before = bytes.length;
        var doubled = (int) Math.min(2L * before, BYTES_MAX);
        int size = Math.max(doubled, Math.addExact(end, count));
        if (memory == null && size > POOLED_BYTES_MAX) {
            countBesideDecodedObjects();
        }
        report(size);
        bytes = Arrays.copyOf(bytes, size);
        report(-before);
    }

    /** A small request can cause a huge response; only a writer that has become large asks. */
    private void countBesideDecodedObjects() {
        var buffers = Decoding.buffers();
        if (buffers != null) {
            releasesDocument = true;
            reportTo(buffers);
        }
    }
}
