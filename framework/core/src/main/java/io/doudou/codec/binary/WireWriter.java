package io.doudou.codec.binary;

import static java.util.Objects.requireNonNull;

import io.doudou.codec.FieldKind;
import io.doudou.codec.Idle;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.MessageShape;
import io.doudou.codec.MessageShape.Form;
import io.doudou.codec.Scalar;
import io.doudou.codec.StructCodec;
import io.doudou.codec.UnknownFields;
import io.doudou.codec.WellKnownShapes.Alternative;
import io.doudou.wellknown.ListValue;
import io.doudou.wellknown.NullValue;
import io.doudou.wellknown.Struct;
import io.doudou.wellknown.Value;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Encodes a protobuf message for generated codecs, which write JSON: acts as a JSON writer, so that
 * no intermediate JSON is needed. Writes one message; not thread-safe.
 *
 * <p>Values that it cannot write, errors included, end in {@link FallbackToJson}: then {@link
 * ProtobufWriter} converts the message via JSON, and reports errors.
 */
final class WireWriter extends JsonWriter {

    /**
     * Buffers for reuse. The writer itself is not reused: references are written to its fields,
     * which costs the garbage collector more in an old object.
     */
    private static final Idle<ByteOutput> POOL = new Idle<>();

    /** Larger buffers are not kept. */
    private static final int POOLED_BYTES_MAX = 1 << 16;

    /** The maximum length of a key or number; the limits for JSON are no smaller. */
    private static final int CHARS_MAX = 1000;

    private static final int UNCACHED = -1;

    private final ByteOutput out;

    /** The innermost message that is being written; null before the first and after the last. */
    private @Nullable WireFrame frame;

    /** The message that ended last; the next element of a list reuses it. */
    private @Nullable WireFrame ended;

    /**
     * The last message type whose fields are sorted by their numbers. It is cached with its names
     * and fields, because the next message often has the same type.
     */
    private @Nullable WireMessage cachedMessage;

    /** The names of its fields. */
    private @Nullable JsonFields names;

    private WireField[] cachedFields = {};

    /** Whether the current message has the cached type. */
    private boolean isCached;

    /**
     * The index of the next value among the cached fields, or {@link #UNCACHED}. An index, because
     * writing a reference costs the garbage collector time.
     */
    private int next = UNCACHED;

    /** The next value when it is not among the cached fields. */
    private WireField uncached;

    /** How many objects, lists and maps are around the next value. */
    private int depth;

    private WireWriter(ByteOutput out, WireField whole) {
        this.out = out;
        this.uncached = whole;
    }

    /**
     * The message of a value.
     *
     * @throws FallbackToJson when the value has to be converted via JSON
     */
    static <T extends @Nullable Object> byte[] write(
            MessageShape shape, JsonCodec<T> codec, T value) {
        return write(shape, codec, value, 0);
    }

    /** The same, after some bytes that the caller fills. */
    static <T extends @Nullable Object> byte[] write(
            MessageShape shape, JsonCodec<T> codec, T value, int prefixBytes) {
        var pooled = POOL.take();
        var out = pooled == null ? new ByteOutput() : pooled;
        out.insert(0, prefixBytes);
        var writer = new WireWriter(out, WireMessage.of(shape).whole());
        byte[] message;
        try {
            writeNamingNull(codec, writer, value);
            if (writer.frame != null) {
                throw new FallbackToJson();
            }
            message = out.toByteArray();
        } finally {
            out.uncount();
        }
        if (out.capacity() <= POOLED_BYTES_MAX) {
            out.truncate(0);
            POOL.put(out);
        }
        return message;
    }

    private static <T extends @Nullable Object> void writeNamingNull(
            JsonCodec<T> codec, JsonWriter writer, T value) {
        try {
            codec.write(writer, value);
        } catch (NullPointerException failure) {
            // Fails at the same member, and names it.
            var _ = JsonWriter.write(codec, value);
            throw failure;
        }
    }

    @Override
    public void beginObject() {
        var field = currentField();
        nest();
        if (field.form == Form.RECORD) {
            beginRecord(frame, field);
        } else {
            isCached = false;
            beginNonRecord(field);
        }
    }

    private void beginRecord(@Nullable WireFrame outer, WireField field) {
        var message = field.message();
        int begin = begin(field);
        var before = ended;
        if (before != null && before.outer == outer && before.message == message) {
            before.begin = begin;
            frame = before;
        } else {
            frame = WireFrame.ofRecord(outer, begin, message);
        }
        isCached = message == cachedMessage;
    }

    private void beginNonRecord(WireField field) {
        if (field.form == Form.CHOICE) {
            var wrapper = WireFrame.ofMessage(frame, begin(field));
            frame = WireFrame.ofChoice(wrapper, field.message());
        } else if (field.form == Form.ONEOF) {
            frame = WireFrame.ofChoice(frame, field.message());
        } else {
            frame = WireFrame.ofMessage(frame, beginWrapper(field));
            depth--;
            beginObject();
        }
    }

    @Override
    public void unknownFields(UnknownFields fields) {
        if (!fields.isEmpty()) {
            requireNonNull(frame).sort();
            out.put(fields.toByteArray());
        }
    }

    @Override
    public void endObject() {
        depth--;
        var inner = requireNonNull(frame);
        inner.sort();
        end(inner.begin);
        ended = inner;
        var outer = inner.outer;
        while (outer != null && outer.isWrapper()) {
            end(outer.begin);
            outer = outer.outer;
        }
        frame = outer;
        isCached = outer != null && outer.message == cachedMessage;
    }

    /** Begins a message, with its tag and its length unless it is the whole one. */
    private int begin(WireField field) {
        return field.isWhole() ? WireFrame.NO_LENGTH : out.beginMessage(field.tag);
    }

    private void end(int begin) {
        if (begin != WireFrame.NO_LENGTH) {
            out.endLength(begin);
        }
    }

    @Override
    public void name(JsonFields names, int index) {
        if (isCached && names == this.names) {
            next = index;
        } else {
            goTo(lookUpField(names, index));
        }
    }

    private void goTo(WireField field) {
        uncached = field;
        next = UNCACHED;
    }

    private WireField currentField() {
        return next == UNCACHED ? uncached : cachedFields[next];
    }

    /** Finds a field that is not cached, and caches its message type if the fields are sorted. */
    private WireField lookUpField(JsonFields of, int index) {
        var object = requireNonNull(frame);
        var chosen = object.chosen(of);
        if (chosen != null) {
            return chosen;
        }
        var record = object.record(of);
        if (record.isSorted()) {
            cachedMessage = object.message;
            names = of;
            cachedFields = record.fields();
            isCached = true;
        } else {
            object.endField(out, record.size());
        }
        return record.get(index);
    }

    @Override
    public void name(String name) {
        requireNonNull(frame).checkDiscriminator(name);
        goTo(WireField.DISCRIMINATOR);
    }

    /** Selects the named alternative, whose fields or value come next. */
    private void choose(String name) {
        var choice = requireNonNull(frame);
        var chosen = choice.choose(name);
        if (chosen != null) {
            beginRecord(choice.outer, chosen);
        }
    }

    @Override
    public void nullValue() {
        var field = currentField();
        if (field.isElement()) {
            end(beginWrapper(field));
        } else if (field.isWhole() && field.form != Form.VALUE) {
            throw new FallbackToJson();
        }
    }

    /** Begins a message that only wraps the next value. */
    private int beginWrapper(WireField field) {
        if (field.form != Form.VALUE) {
            throw new FallbackToJson();
        }
        int begin = begin(field);
        goTo(field.message().sole());
        return begin;
    }

    @Override
    public void value(boolean value) {
        var field = currentField();
        if (field.kind == FieldKind.BOOL) {
            varint(field, value ? 1 : 0);
        } else {
            int begin = beginWrapper(field);
            value(value);
            end(begin);
        }
    }

    @Override
    public void value(long value) {
        var field = currentField();
        if (field.isVarint) {
            varint(field, value);
        } else {
            valueSlowPath(field, value);
        }
    }

    private void valueSlowPath(WireField field, long value) {
        if (Unsigned32.is(field.kind) && !Unsigned32.fits(value)) {
            throw new FallbackToJson();
        }
        switch (field.kind) {
            case UINT32 -> varint(field, value);
            case SINT32, SINT64 -> varint(field, (value << 1) ^ (value >> (Long.SIZE - 1)));
            case FIXED32, SFIXED32 -> fixed(field, value, Integer.BYTES);
            case FIXED64, SFIXED64 -> fixed(field, value, Long.BYTES);
            default -> {
                int begin = beginWrapper(field);
                value(value);
                end(begin);
            }
        }
    }

    @Override
    public void value(float value) {
        var field = currentField();
        if (field.kind == FieldKind.FLOAT) {
            fixed(field, Float.floatToRawIntBits(value), Integer.BYTES);
        } else {
            int begin = beginWrapper(field);
            value(value);
            end(begin);
        }
    }

    @Override
    public void value(double value) {
        var field = currentField();
        if (field.kind == FieldKind.DOUBLE) {
            fixed(field, Double.doubleToRawLongBits(value), Long.BYTES);
        } else {
            int begin = beginWrapper(field);
            value(value);
            end(begin);
        }
    }

    @Override
    public void value(BigDecimal value) {
        number(value.toString());
    }

    @Override
    public void value(BigInteger value) {
        number(value.toString());
    }

    private void number(String number) {
        var field = currentField();
        if (number.length() > CHARS_MAX) {
            throw new FallbackToJson();
        } else if (field.kind == FieldKind.DECIMAL) {
            out.field(field.tag, number);
        } else {
            int begin = beginWrapper(field);
            number(number);
            end(begin);
        }
    }

    @Override
    public void value(String value) {
        var field = currentField();
        if (!field.isText) {
            valueSlowPath(field, value);
        } else if (!field.isImplicit || !value.isEmpty()) {
            out.field(field.tag, value);
        }
    }

    private void valueSlowPath(WireField field, String value) {
        if (field.kind == FieldKind.ENUM) {
            constant(field, value);
        } else if (field == WireField.DISCRIMINATOR) {
            choose(value);
        } else {
            int begin = beginWrapper(field);
            value(value);
            end(begin);
        }
    }

    private void constant(WireField field, String name) {
        try {
            varint(field, field.shape().enumeration().parse(name));
        } catch (IllegalArgumentException unknown) {
            throw new FallbackToJson();
        }
    }

    private void varint(WireField field, long value) {
        if (value != 0 || !field.isImplicit) {
            out.field(field.tag, value);
        }
    }

    private void fixed(WireField field, long bits, int bytes) {
        if (bits != 0 || !field.isImplicit) {
            out.field(field.tag, bits, bytes);
        }
    }

    @Override
    public <T> void scalar(Scalar<T> scalar, T value) {
        var field = currentField();
        switch (field.kind) {
            case BYTES -> bytes(field, scalar, value);
            case MESSAGE -> message(field, scalar, value);
            default -> value(scalar.format(value));
        }
    }

    private void bytes(WireField field, Scalar<?> scalar, Object value) {
        if (scalar != Scalar.BYTES) {
            throw new FallbackToJson();
        }
        var bytes = (byte[]) value;
        if (!field.isImplicit || bytes.length > 0) {
            out.field(field.tag, bytes.length);
            out.put(bytes);
        }
    }

    /** Writes a time, or a message that only wraps the value. */
    private <T> void message(WireField field, Scalar<T> scalar, T value) {
        int begin = begin(field);
        if (field.form == Form.VALUE) {
            goTo(field.message().sole());
            scalar(scalar, value);
        } else {
            WireTime.put(out, field.form, scalar, value);
        }
        end(begin);
    }

    @Override
    public <T extends @Nullable Object> void list(
            Iterable<? extends T> values, JsonCodec.Write<? super T> element) {
        var many = currentField();
        if (!many.isList) {
            int begin = beginWrapper(many);
            list(values, element);
            end(begin);
            return;
        }
        int before = out.length();
        nest();
        if (many.packedTag != 0 && !many.shape().isUnpacked()) {
            packed(many, values, element);
        } else {
            for (var value : values) {
                goTo(many.element());
                element.write(this, value);
            }
        }
        endCollection(many, before);
    }

    @Override
    public void floats(List<Float> values) {
        if (isPacked(FieldKind.FLOAT, values)) {
            packed(values, Float.BYTES, value -> out.fixed32(Float.floatToRawIntBits(value)));
        } else {
            super.floats(values);
        }
    }

    @Override
    public void doubles(List<Double> values) {
        if (isPacked(FieldKind.DOUBLE, values)) {
            packed(values, Double.BYTES, value -> out.fixed64(Double.doubleToRawLongBits(value)));
        } else {
            super.doubles(values);
        }
    }

    private boolean isPacked(FieldKind kind, List<?> values) {
        var many = currentField();
        return many.isList
                && many.element().kind == kind
                && !many.shape().isUnpacked()
                && !values.isEmpty()
                && depth < JsonReader.DEPTH_MAX;
    }

    /** Writes numbers of one size, whose length is known beforehand. */
    private <T> void packed(List<T> values, int bytesEach, Consumer<T> number) {
        int length = Math.multiplyExact(values.size(), bytesEach);
        out.field(currentField().packedTag, length);
        out.ensure(length);
        int begin = out.length();
        if (values instanceof PackedList<?> packed) {
            packed.writeTo(out);
        } else {
            values.forEach(number);
        }
        // A concurrent list may have changed its size.
        if (out.length() - begin != length) {
            throw new FallbackToJson();
        }
    }

    private void endCollection(WireField many, int before) {
        if (out.length() == before && ProtobufWire.needsEmptyMark(many.shape())) {
            out.field(
                    (ProtobufWire.EMPTY_MARK + many.shape().number()) << 3 | ProtobufWire.VARINT,
                    1);
        }
        depth--;
    }

    private <T extends @Nullable Object> void packed(
            WireField many, Iterable<? extends T> values, JsonCodec.Write<? super T> element) {
        int before = out.length();
        int begin = out.beginMessage(many.packedTag);
        int empty = out.length();
        for (var value : values) {
            goTo(many.element());
            element.write(this, value);
        }
        if (out.length() == empty) {
            out.truncate(before);
        } else {
            out.endLength(begin);
        }
    }

    @Override
    public <T extends @Nullable Object> void map(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value) {
        var many = currentField();
        if (!many.isMap) {
            int begin = beginWrapper(many);
            map(values, value);
            end(begin);
            return;
        }
        int before = out.length();
        nest();
        for (var entry : values.entrySet()) {
            if (entry.getKey().length() > CHARS_MAX) {
                throw new FallbackToJson();
            }
            int begin = out.beginMessage(many.tag);
            MapKeys.write(out, many.keyKind, entry.getKey());
            goTo(many.element());
            value.write(this, entry.getValue());
            out.endLength(begin);
        }
        endCollection(many, before);
    }

    /** Writes a {@code Value}. */
    @Override
    public void any(@Nullable Object value) {
        var field = currentField();
        if (field.form != Form.CHOICE || !(value instanceof Value known)) {
            throw new FallbackToJson();
        }
        int begin = begin(field);
        switch (known) {
            case NullValue _ -> at(field, Alternative.NULL).value(0L);
            case Value.OfNumber(var number) -> at(field, Alternative.NUMBER).value(number);
            case Value.OfString(var text) -> at(field, Alternative.STRING).value(text);
            case Value.OfBoolean(var truth) -> at(field, Alternative.BOOLEAN).value(truth);
            case Struct struct -> StructCodec.writeStruct(at(field, Alternative.STRUCT), struct);
            case ListValue list -> StructCodec.writeListValue(at(field, Alternative.LIST), list);
        }
        end(begin);
    }

    private WireWriter at(WireField value, Alternative chosen) {
        goTo(value.message().numbered(chosen.number()));
        return this;
    }

    @Override
    public int length() {
        return out.length();
    }

    private void nest() {
        if (++depth > JsonReader.DEPTH_MAX) {
            throw new FallbackToJson();
        }
    }

    // Methods that generated codecs never call.

    @Override
    public void beginList() {
        throw new FallbackToJson();
    }

    @Override
    public void endList() {
        throw new FallbackToJson();
    }

    @Override
    public void text(byte[] utf8, int from, int to) {
        throw new FallbackToJson();
    }

    @Override
    public <T> void plain(Scalar<T> scalar, T value) {
        throw new FallbackToJson();
    }

    @Override
    public void raw(byte[] json) {
        throw new FallbackToJson();
    }
}
