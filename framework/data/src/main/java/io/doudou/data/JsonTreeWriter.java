package io.doudou.data;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonFields;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import io.doudou.data.JsonTree.Constant;
import io.doudou.data.JsonTree.Elements;
import io.doudou.data.JsonTree.Leaf;
import io.doudou.data.JsonTree.Members;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lets a codec write a {@link JsonTree}. Writes one value; not thread-safe. */
final class JsonTreeWriter extends JsonWriter {

    private final Deque<Open> open = new ArrayDeque<>(List.of(new Open()));

    JsonTree tree() {
        return open.element().values.getFirst();
    }

    @Override
    public void beginObject() {
        open.push(new Open());
    }

    @Override
    public void endObject() {
        var ended = open.pop();
        var tag = ended.hasTag ? ended.values.getFirst() : JsonTree.NULL;
        add(new Members(ended.byName(), false, ended.fields, tag));
    }

    @Override
    public void beginList() {
        open.push(new Open());
    }

    @Override
    public void endList() {
        add(new Elements(open.pop().values));
    }

    @Override
    public void name(String name) {
        var object = open.element();
        object.hasTag |= object.names.isEmpty();
        object.names.add(name);
    }

    @Override
    public void name(JsonFields fields, int index) {
        open.element().fields = fields;
        open.element().names.add(fields.name(index));
    }

    @Override
    public void nullValue() {
        add(JsonTree.NULL);
    }

    @Override
    public void value(String value) {
        add(new Leaf(value));
    }

    @Override
    public void value(boolean value) {
        add(new Leaf(value));
    }

    @Override
    public void value(long value) {
        add(new Leaf(value));
    }

    @Override
    public void value(float value) {
        add(new Leaf(Double.valueOf(Float.toString(value))));
    }

    @Override
    public void value(double value) {
        add(new Leaf(value));
    }

    @Override
    public void value(BigDecimal value) {
        add(new Leaf(value));
    }

    @Override
    public void value(BigInteger value) {
        add(new Leaf(value));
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
    public void text(byte[] utf8, int from, int to) {
        value(new String(utf8, from, to - from, StandardCharsets.UTF_8));
    }

    @Override
    public void raw(byte[] json) {
        add(JsonTree.parse(json));
    }

    @Override
    public <T> void scalar(Scalar<T> scalar, T value) {
        var text = new Leaf(scalar.format(value));
        add(value instanceof Enum ? new Constant(text) : text);
    }

    @Override
    public <T> void plain(Scalar<T> scalar, T value) {
        JsonCodec.Write<T> plain = (out, each) -> out.plain(scalar, each);
        var written = JsonTree.parse(write(plain, value));
        add(value instanceof Enum ? new Constant(written) : written);
    }

    @Override
    public <T extends @Nullable Object> void list(
            Iterable<? extends T> values, JsonCodec.Write<? super T> element) {
        beginList();
        for (var value : values) {
            element.write(this, value);
        }
        endList();
    }

    @Override
    public <T extends @Nullable Object> void map(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value) {
        beginObject();
        this.<T>entries(values, value);
        add(new Members(open.pop().byName()));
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
    public int length() {
        return 0;
    }

    private <T extends @Nullable Object> void entries(
            Map<String, ? extends T> values, JsonCodec.Write<? super T> value) {
        for (var entry : values.entrySet()) {
            open.element().names.add(entry.getKey());
            value.write(this, entry.getValue());
        }
    }

    private void add(JsonTree value) {
        open.element().values.add(value);
    }

    /** An object or list that has not ended yet. */
    private static final class Open {

        final List<String> names = new ArrayList<>();
        final List<JsonTree> values = new ArrayList<>();
        @Nullable JsonFields fields;
        boolean hasTag;

        Map<String, JsonTree> byName() {
            var byName = new LinkedHashMap<String, JsonTree>();
            for (int i = 0; i < names.size(); i++) {
                byName.put(names.get(i), values.get(i));
            }
            return byName;
        }
    }
}
