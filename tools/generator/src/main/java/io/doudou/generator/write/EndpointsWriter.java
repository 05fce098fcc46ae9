package io.doudou.generator.write;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.shape.Procedures;

import java.util.stream.Stream;

/**
 * Writes {@code Greeter.endpoints.json}: the procedures of a service with the types of their
 * requests and responses, in the format of go-micro's registries and tools.
 */
public final class EndpointsWriter {

    /** The end of the file name, after the name of the interface. */
    public static final String SUFFIX = ".endpoints.json";

    /** Nested values below this depth are left out, as in go-micro. */
    private static final int DEPTH_MAX = 3;

    private final Service service;

    private EndpointsWriter(Service service) {
        this.service = service;
    }

    /** The whole document. */
    public static String write(Service service) {
        var writer = new EndpointsWriter(service);
        var endpoints =
                service.methods().stream()
                        .filter(method -> Procedures.isProcedure(service, method))
                        .map(writer::endpoint)
                        .toList();
        return new Json.Elements(endpoints).indented();
    }

    private Json endpoint(Method method) {
        return Json.object()
                .put("name", Procedures.endpoint(service, method))
                .put("request", request(method))
                .put("response", response(method))
                .put("metadata", Json.object().put("stream", isStream(method)));
    }

    private static String isStream(Method method) {
        return Boolean.toString(method.takesStream() || method.returnsStream());
    }

    private Json request(Method method) {
        if (Procedures.hasOnlyBody(method)) {
            return rootValue(method.parameters().getFirst().use());
        }
        var name = Procedures.capitalised(method.name()) + "Request";
        return value(name, name, method.leaves().map(this::argument));
    }

    private Json argument(Parameter leaf) {
        return value(leaf.wireName(), leaf.use(), 1);
    }

    private Json response(Method method) {
        return method.result().type() instanceof Type.Nothing
                ? Json.Literal.NULL
                : rootValue(method.result());
    }

    /** The type of a request or response; for a stream the type of its elements. */
    private Json rootValue(TypeUse root) {
        var use = root.type() instanceof Type.StreamOf stream ? stream.element() : root;
        return value(type(use), use, 0);
    }

    private Json value(String name, TypeUse use, int depth) {
        var inner = use.type() instanceof Type.ChangeOf change ? change.value() : use.value();
        return value(name, type(inner), depth + 1 >= DEPTH_MAX ? Stream.of() : parts(inner, depth));
    }

    private static Json value(String name, String type, Stream<Json> values) {
        var list = values.toList();
        return Json.object()
                .put("name", name)
                .put("type", type)
                .put("values", list.isEmpty() ? Json.Literal.NULL : new Json.Elements(list));
    }

    private Stream<Json> parts(TypeUse use, int depth) {
        var element = use.element();
        if (element.isPresent()) {
            return Stream.of(value(type(element.get()), element.get(), depth + 1));
        }
        return use.type() instanceof Type.RecordRef reference
                        && service.declaration(reference) instanceof Declaration.RecordType record
                ? record.components().stream()
                        .map(each -> value(each.wireName(), each.use(), depth + 1))
                : Stream.of();
    }

    /** The name of the type in Go, which go-micro's tools display. Maps have none. */
    private static String type(TypeUse use) {
        return switch (use.value().type()) {
            case Type.Scalar scalar -> type(scalar.kind());
            case Type.EnumRef _ -> "string";
            case Type.Reference reference -> reference.name();
            case Type.Sequence sequence -> "[]" + type(sequence.element());
            case Type.OptionalOf optional -> type(optional.value());
            case Type.ChangeOf change -> type(change.value());
            case Type.Anything _,
                    Type.MapOf _,
                    Type.StreamOf _,
                    Type.Raw _,
                    Type.Upload _,
                    Type.Download _,
                    Type.Nothing _ ->
                    "";
        };
    }

    private static String type(ScalarKind kind) {
        return switch (kind) {
            case BOOLEAN -> "bool";
            case BYTE -> "int8";
            case SHORT -> "int16";
            case INT -> "int32";
            case LONG, CLAMPED_LONG -> "int64";
            case FLOAT -> "float32";
            case DOUBLE, DECIMAL -> "float64";
            case BIG_INTEGER -> "int";
            case BYTES -> "[]uint8";
            case STRING,
                    CHAR,
                    UUID,
                    INSTANT,
                    LOCAL_DATE,
                    LOCAL_TIME,
                    LOCAL_DATE_TIME,
                    OFFSET_DATE_TIME,
                    ZONED_DATE_TIME,
                    YEAR_MONTH,
                    URI,
                    DATE_TIME,
                    DURATION ->
                    "string";
        };
    }
}
