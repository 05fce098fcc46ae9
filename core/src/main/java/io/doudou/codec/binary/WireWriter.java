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

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;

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
    private static final Idle<ByteOutput> IDLE = new Idle<>();

    /** Larger buffers are not kept. */
    private static final int IDLE_BYTES_MAX = 1 << 16;

    /** The maximum length of a key or number; the limits for JSON are no smaller. */
    private static final int CHARS_MAX = 1000;

    private static final int FURTHER = -1;
    private static final int KEY_TAG = 1 << 3 | ProtobufWire.LENGTH;

    private final ByteOutput out;

    /** The innermost message that is being written; null before the first and after the last. */
    private @Nullable WireFrame frame;

    /** The message that ended last; the next element of a list reuses it. */
    private @Nullable WireFrame ended;

    /**
     * The last message type whose fields are sorted by their numbers. It is cached with its names
     * and fields, because the next message often has the same type.
     */
    private @Nullable WireMessage met;

    /** The names of its fields. */
    private @Nullable JsonFields names;

    private WireField[] places = {};

    /** Whether the current message has the cached type. */
    private boolean isMet;

    /**
     * The index of the next value among the cached fields, or {@link #FURTHER}. An index, because
     * writing a reference costs the garbage collector time.
     */
    private int next = FURTHER;

    /** The next value when it is not among the cached fields. */
    private WireField further;

    /** How many objects, lists and maps are around the next value. */
    private int depth;

    private WireWriter(ByteOutput out, WireField whole) {
        this.out = out;
        this.further = whole;
    }

    /**
     * The message of a value.
     *
     * @throws FallbackToJson when the value has to be converted via JSON
     */
    static <T extends @Nullable Object> byte[] write(
            MessageShape shape, JsonCodec<T> codec, T value) {
        var idle = IDLE.take();
        var out = idle == null ? new ByteOutput() : idle;
        var writer = new WireWriter(out, WireMessage.of(shape).whole());
        codec.write(writer, value);
        if (writer.frame != null) {
            throw new FallbackToJson();
        }
        var message = out.toByteArray();
        if (out.capacity() <= IDLE_BYTES_MAX) {
            out.cut(0);
            IDLE.put(out);
        }
        return message;
    }

    @Override
    public void beginObject() {
        var place = place();
        nest();
        if (place.form == Form.RECORD) {
            beginRecord(frame, place);
        } else {
            isMet = false;
            beginFurtherObject(place);
        }
    }

    private void beginRecord(@Nullable WireFrame outer, WireField place) {
        var message = place.message();
        int begin = begin(place);
        var before = ended;
        if (before != null && before.outer == outer && before.message == message) {
            before.begin = begin;
            frame = before;
        } else {
            frame = WireFrame.ofRecord(outer, begin, message);
        }
        isMet = message == met;
    }

    private void beginFurtherObject(WireField place) {
        if (place.form == Form.CHOICE) {
            var around = WireFrame.ofMessage(frame, begin(place));
            frame = WireFrame.ofChoice(around, place.message());
        } else if (place.form == Form.ONEOF) {
            frame = WireFrame.ofChoice(frame, place.message());
        } else {
            frame = WireFrame.ofMessage(frame, beginAround(place));
            depth--;
            beginObject();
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
        while (outer != null && outer.isAround()) {
            end(outer.begin);
            outer = outer.outer;
        }
        frame = outer;
        isMet = outer != null && outer.message == met;
    }

    /** Begins a message, with its tag and its length unless it is the whole one. */
    private int begin(WireField place) {
        return place.isWhole() ? WireFrame.NO_LENGTH : out.beginMessage(place.tag);
    }

    private void end(int begin) {
        if (begin != WireFrame.NO_LENGTH) {
            out.endLength(begin);
        }
    }

    @Override
    public void name(JsonFields names, int index) {
        if (isMet && names == this.names) {
            next = index;
        } else {
            goTo(meet(names, index));
        }
    }

    private void goTo(WireField place) {
        further = place;
        next = FURTHER;
    }

    private WireField place() {
        return next == FURTHER ? further : places[next];
    }

    /** Finds a field that is not cached, and caches its message type if the fields are sorted. */
    private WireField meet(JsonFields of, int index) {
        var object = requireNonNull(frame);
        var chosen = object.chosen(of);
        if (chosen != null) {
            return chosen;
        }
        var record = object.record(of);
        if (record.isSorted()) {
            met = object.message;
            names = of;
            places = record.places();
            isMet = true;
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
        var place = place();
        if (place.isElement()) {
            end(beginAround(place));
        } else if (place.isWhole() && place.form != Form.VALUE) {
            throw new FallbackToJson();
        }
    }

    /** Begins a message that only wraps the next value. */
    private int beginAround(WireField place) {
        if (place.form != Form.VALUE) {
            throw new FallbackToJson();
        }
        int begin = begin(place);
        goTo(place.message().sole());
        return begin;
    }

    @Override
    public void value(boolean value) {
        var place = place();
        if (place.kind == FieldKind.BOOL) {
            varint(place, value ? 1 : 0);
        } else {
            int begin = beginAround(place);
            value(value);
            end(begin);
        }
    }

    @Override
    public void value(long value) {
        var place = place();
        if (place.isVarint) {
            varint(place, value);
        } else {
            furtherValue(place, value);
        }
    }

    private void furtherValue(WireField place, long value) {
        switch (place.kind) {
            case SINT32, SINT64 -> varint(place, (value << 1) ^ (value >> (Long.SIZE - 1)));
            case FIXED32, SFIXED32 -> fixed(place, value, Integer.BYTES);
            case FIXED64, SFIXED64 -> fixed(place, value, Long.BYTES);
            default -> {
                int begin = beginAround(place);
                value(value);
                end(begin);
            }
        }
    }

    @Override
    public void value(float value) {
        var place = place();
        if (place.kind == FieldKind.FLOAT && Float.isFinite(value)) {
            fixed(place, Float.floatToRawIntBits(value), Integer.BYTES);
        } else {
            int begin = beginAround(place);
            value(value);
            end(begin);
        }
    }

    @Override
    public void value(double value) {
        var place = place();
        if (place.kind == FieldKind.DOUBLE && Double.isFinite(value)) {
            fixed(place, Double.doubleToRawLongBits(value), Long.BYTES);
        } else {
            int begin = beginAround(place);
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
        var place = place();
        if (number.length() > CHARS_MAX) {
            throw new FallbackToJson();
        } else if (place.kind == FieldKind.DECIMAL) {
            out.field(place.tag, number);
        } else {
            int begin = beginAround(place);
            number(number);
            end(begin);
        }
    }

    @Override
    public void value(String value) {
        var place = place();
        if (!place.isText) {
            furtherValue(place, value);
        } else if (!place.isImplicit || !value.isEmpty()) {
            out.field(place.tag, value);
        }
    }

    private void furtherValue(WireField place, String value) {
        if (place.kind == FieldKind.ENUM) {
            constant(place, value);
        } else if (place == WireField.DISCRIMINATOR) {
            choose(value);
        } else {
            int begin = beginAround(place);
            value(value);
            end(begin);
        }
    }

    private void constant(WireField place, String name) {
        int number = place.shape().enumeration().number(name);
        if (number < 0) {
            throw new FallbackToJson();
        }
        varint(place, number);
    }

    private void varint(WireField place, long value) {
        if (value != 0 || !place.isImplicit) {
            out.field(place.tag, value);
        }
    }

    private void fixed(WireField place, long bits, int bytes) {
        if (bits != 0 || !place.isImplicit) {
            out.field(place.tag, bits, bytes);
        }
    }

    @Override
    public <T> void scalar(Scalar<T> scalar, T value) {
        var place = place();
        switch (place.kind) {
            case BYTES -> bytes(place, scalar, value);
            case MESSAGE -> message(place, scalar, value);
            default -> value(scalar.format(value));
        }
    }

    private void bytes(WireField place, Scalar<?> scalar, Object value) {
        if (scalar != Scalar.BYTES) {
            throw new FallbackToJson();
        }
        var bytes = (byte[]) value;
        if (!place.isImplicit || bytes.length > 0) {
            out.field(place.tag, bytes.length);
            out.put(bytes);
        }
    }

    /** Writes a time, or a message that only wraps the value. */
    private <T> void message(WireField place, Scalar<T> scalar, T value) {
        int begin = begin(place);
        if (place.form == Form.VALUE) {
            goTo(place.message().sole());
            scalar(scalar, value);
        } else {
            WireTime.put(out, place.form, scalar, value);
        }
        end(begin);
    }

    @Override
    public <T extends @Nullable Object> void list(
            Iterable<? extends T> values, JsonCodec.Write<? super T> element) {
        var many = place();
        if (!many.isList) {
            int begin = beginAround(many);
            list(values, element);
            end(begin);
            return;
        }
        nest();
        if (many.packedTag != 0) {
            packed(many, values, element);
        } else {
            for (var value : values) {
                goTo(many.element());
                element.write(this, value);
            }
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
            out.cut(before);
        } else {
            out.endLength(begin);
        }
    }

    @Override
    public <T extends @Nullable Object> void map(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value) {
        var many = place();
        if (!many.isMap) {
            int begin = beginAround(many);
            map(values, value);
            end(begin);
            return;
        }
        nest();
        for (var entry : values.entrySet()) {
            if (entry.getKey().length() > CHARS_MAX) {
                throw new FallbackToJson();
            }
            int begin = out.beginMessage(many.tag);
            out.field(KEY_TAG, entry.getKey());
            goTo(many.element());
            value.write(this, entry.getValue());
            out.endLength(begin);
        }
        depth--;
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
