package io.doudou.http;

import io.doudou.api.Api;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonWriter;
import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.http.form.DeepObjects;
import io.doudou.http.text.ContentCharset;
import io.doudou.http.text.CookieSyntax;
import io.doudou.http.text.HeaderSyntax;
import io.doudou.http.text.MeantRoute;
import io.doudou.http.text.Percent;
import io.doudou.protocol.ValuesAsJson;
import io.doudou.service.Upload;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One call of a service as the generated client describes it, before a node is chosen. Not
 * thread-safe. Null values are left out.
 *
 * <pre>{@code
 * var call = Call.of("GetUser", "GET", "/user").query("id", Scalar.LONG, id);
 * return client.json(call, UserServiceJson.USER);
 * }</pre>
 */
@Api
public final class Call {

    private static final byte[] EMPTY = {'{', '}'};
    private static final Invocation.Value NOTHING = () -> EMPTY;
    private static final Supplier<ServiceShapes> NO_SHAPES = ServiceShapes::none;
    private static final Set<String> REMOVED_SEGMENTS = Set.of("", ".", "..");

    private final String name;
    private final String method;
    private final String template;
    private String path;
    private boolean isDeclared;
    private boolean isMarkedIdempotent;
    private boolean isOnce;
    private boolean multipart;
    private @Nullable CallArgument<?> body;
    private String bodyType = MediaType.JSON.text();
    private @Nullable ItemBody items;
    private Outgoing.@Nullable Content raw;
    private @Nullable Procedure procedure;
    private @Nullable Expected expected;
    private @Nullable AddedValues added;
    private Supplier<ServiceShapes> shapes = NO_SHAPES;
    private final List<NamedArgument> arguments = new ArrayList<>(0);
    private final StringBuilder query = new StringBuilder(0);
    private final StringBuilder cookies = new StringBuilder(0);
    private final FieldList headers = new FieldList();
    private final List<Multipart.Part> form = new ArrayList<>(0);

    /** The values of a third party's form fields, for a urlencoded form. */
    private @Nullable Map<Multipart.Text, String> encodedFields;

    /** Refuses commas within the elements of those fields, which a multipart form cannot escape. */
    private Runnable checkParts = () -> {};

    private Call(String name, String method, String path) {
        this.name = name;
        this.method = method;
        this.template = path;
        this.path = path;
    }

    /**
     * Creates a call without parameters.
     *
     * @param name of the method, for metrics and messages
     * @param method the verb in upper case
     * @param path without the root path; {@code {name}} is filled by {@link #path}
     */
    public static Call of(String name, String method, String path) {
        return new Call(name, method, path);
    }

    /**
     * Marks the call as idempotent. {@code GET}, {@code PUT} and {@code DELETE} are so without it,
     * unless the method comes from a {@code .proto} file.
     */
    public Call idempotent() {
        isMarkedIdempotent = true;
        return this;
    }

    /** Marks the call as one of a method with {@link io.doudou.service.Once}. */
    public Call once() {
        isOnce = true;
        return this;
    }

    /** Whether the call needs an {@code Idempotency-Key}. */
    public boolean isOnce() {
        return isOnce;
    }

    /**
     * Says that the path is written as the service declares it, so that a node runs no other route
     * that matches. A call with a {@link #procedure} says so already.
     */
    public Call declared() {
        isDeclared = true;
        return this;
    }

    /**
     * Names a value that older nodes lack. If the call sets it, they refuse the call. For generated
     * code.
     *
     * @param count how many parameters and components of the request have this name
     * @param unset the texts with which it counts as absent: {@code null}, or its default
     */
    public Call added(String name, int count, String... unset) {
        addedValues().add(name, count, List.of(unset));
        return this;
    }

    /** Like {@link #added}, for a body: it is set if the call has one. For generated code. */
    public Call addedBody(String name, int count) {
        addedValues().addBody(name, count);
        return this;
    }

    /** Like {@link #added}, for a value that counts as set in every call. For generated code. */
    public Call needs(String name, int count) {
        addedValues().addNeeded(name, count);
        return this;
    }

    private AddedValues addedValues() {
        added = added == null ? new AddedValues() : added;
        return added;
    }

    /** Marks the call as one of a third-party service. */
    public Call remote(Expected response) {
        expected = response;
        return this;
    }

    /** The expected response of a third-party service; empty for a Doudou service. */
    public Optional<Expected> expected() {
        return Optional.ofNullable(expected);
    }

    /**
     * Sets the name of the method for nodes that are called by remote procedure calls.
     *
     * @param endpoint interface and method: {@code Greeter.Hello}
     */
    public Call procedure(String endpoint, Passing passing) {
        procedure = new Procedure(endpoint, passing);
        return this;
    }

    /**
     * Sets the procedure name, with the descriptors for encodings other than JSON.
     *
     * @param shapes the message descriptors of the service; created when they are needed
     */
    public Call procedure(String endpoint, Passing passing, Supplier<ServiceShapes> shapes) {
        this.shapes = shapes;
        return procedure(endpoint, passing);
    }

    /**
     * Fills one path variable.
     *
     * @throws IllegalArgumentException when a segment of a third party's path becomes empty, {@code
     *     .} or {@code ..}
     */
    public <T> Call path(String name, Scalar<T> scalar, T value) {
        addArgument(name, scalar, value);
        var variable = "{" + name + "}";
        var text = encode(scalar, value);
        if (expected != null) {
            checkSegment(name, variable, text);
        }
        path = path.replace(variable, text);
        return this;
    }

    /** Servers and proxies remove such segments, and the login would go to another route. */
    private void checkSegment(String variableName, String variable, String text) {
        for (var template : path.split("/", -1)) {
            var segment = template.replace(variable, text);
            if (template.contains(variable) && REMOVED_SEGMENTS.contains(segment)) {
                throw new IllegalArgumentException(
                        "%s: the path variable %s must not be %s, because the request would reach another route"
                                .formatted(
                                        name,
                                        variableName,
                                        text.isEmpty() ? "empty" : '"' + text + '"'));
            }
        }
    }

    /** Third parties split a list before they decode it (RFC 6570); Doudou services afterwards. */
    private <T> String encode(Scalar<T> scalar, T value) {
        return expected == null
                ? Percent.encode(scalar.format(value))
                : scalar.format(value, Percent::encode);
    }

    public <T> Call query(String name, Scalar<T> scalar, @Nullable T value) {
        if (value != null) {
            appendEncoded(query, name, encode(scalar, value));
            addArgument(name, scalar, value);
        }
        return this;
    }

    /** Adds a query parameter once for each value. */
    public <T> Call queryAll(String name, Scalar<T> scalar, @Nullable Iterable<T> values) {
        if (values != null) {
            addArgument(name, scalar, values);
            values.forEach(value -> append(query, name, scalar.format(value)));
        }
        return this;
    }

    /** Sends the form as {@code multipart/form-data}, also without files. */
    public Call multipart() {
        multipart = true;
        return this;
    }

    /** Adds a field to the urlencoded form, or to the multipart body if there are files. */
    public <T> Call form(String name, Scalar<T> scalar, @Nullable T value) {
        if (value != null) {
            var field =
                    new Multipart.Text(
                            name,
                            expected == null
                                    ? scalar.format(value)
                                    : scalar.format(value, text -> text));
            form.add(field);
            if (expected != null) {
                encodedFields = encodedFields == null ? new HashMap<>() : encodedFields;
                encodedFields.put(field, encode(scalar, value));
                var earlier = checkParts;
                checkParts =
                        () -> {
                            earlier.run();
                            var _ = scalar.format(value);
                        };
            }
            addArgument(name, scalar, value);
        }
        return this;
    }

    /** Adds a form field once for each value. */
    public <T> Call formAll(String name, Scalar<T> scalar, @Nullable Iterable<T> values) {
        if (values != null) {
            addArgument(name, scalar, values);
            values.forEach(value -> form.add(new Multipart.Text(name, scalar.format(value))));
        }
        return this;
    }

    /**
     * Adds a header.
     *
     * @throws IllegalArgumentException when the value has a line break, another control character,
     *     or a character above U+00FF
     */
    public <T> Call header(String name, Scalar<T> scalar, @Nullable T value) {
        if (value != null) {
            var text = scalar.format(value);
            HeaderSyntax.checkValue(name, text);
            headers.add(name, text);
            addArgument(name, scalar, value);
        }
        return this;
    }

    /** Adds a cookie, percent-encoded because RFC 6265 allows few characters. */
    public <T> Call cookie(String name, Scalar<T> scalar, @Nullable T value) {
        if (value != null) {
            cookies.append(cookies.isEmpty() ? "" : "; ");
            cookies.append(name).append('=').append(Percent.encode(scalar.format(value)));
            addArgument(name, scalar, value);
        }
        return this;
    }

    /**
     * Adds a cookie without encoding it.
     *
     * @throws IllegalArgumentException when a cookie cannot hold the value
     */
    public <T> Call plainCookie(String name, Scalar<T> scalar, @Nullable T value) {
        if (value != null) {
            var text = scalar.format(value);
            CookieSyntax.checkValue(name, text);
            cookies.append(cookies.isEmpty() ? "" : "; ").append(name).append('=').append(text);
        }
        return this;
    }

    /** Sets the JSON body; null omits it. */
    public <T> Call body(String name, JsonCodec<T> codec, @Nullable T value) {
        if (value != null) {
            body = new CallArgument<>(codec, value);
            addArgument(name, out -> codec.write(out, value));
        }
        return this;
    }

    /** Sets a JSON body with a media type such as {@code application/merge-patch+json}. */
    public <T> Call body(String type, String name, JsonCodec<T> codec, @Nullable T value) {
        bodyType = type;
        return body(name, codec, value);
    }

    /** Adds an object to the query, as {@code name[field]=value}; null omits it. */
    public <T> Call queryObject(String name, JsonCodec<T> codec, @Nullable T value) {
        if (value != null) {
            var json = JsonWriter.write(codec, value);
            DeepObjects.write(name, json, (part, text) -> append(query, part, text));
        }
        return this;
    }

    /** Adds an object to the form, as {@code name[field]=value}; null omits it. */
    public <T> Call formObject(String name, JsonCodec<T> codec, @Nullable T value) {
        if (value != null) {
            var json = JsonWriter.write(codec, value);
            DeepObjects.write(name, json, (part, text) -> form.add(new Multipart.Text(part, text)));
        }
        return this;
    }

    /** Adds each member of an object to the query, under its own name; null omits them. */
    public <T> Call queryMembers(JsonCodec<T> codec, @Nullable T value) {
        if (value != null) {
            var json = JsonWriter.write(codec, value);
            DeepObjects.writeMembers(json, (name, text) -> append(query, name, text));
        }
        return this;
    }

    /** Adds each member of an object to the form, under its own name; null omits them. */
    public <T> Call formMembers(JsonCodec<T> codec, @Nullable T value) {
        if (value != null) {
            var json = JsonWriter.write(codec, value);
            DeepObjects.writeMembers(
                    json, (name, text) -> form.add(new Multipart.Text(name, text)));
        }
        return this;
    }

    /** Adds a form field with a media type, which only a multipart form sends; null omits it. */
    public Call part(String name, String type, @Nullable String text) {
        if (text != null) {
            form.add(new Multipart.Text(name, text, type));
        }
        return this;
    }

    /** Adds a form field that holds JSON; null omits it. */
    public <T> Call part(String name, String type, JsonCodec<T> codec, @Nullable T value) {
        return value == null
                ? this
                : part(
                        name,
                        type,
                        new String(JsonWriter.write(codec, value), StandardCharsets.UTF_8));
    }

    /**
     * Streams values as the body. The call closes the source, and is not retried after the first
     * value was read.
     */
    public <T> Call items(String name, JsonCodec<T> codec, Source<T> values) {
        items = new ItemBody(new ValuesAsJson(values.map(value -> new SentItem<>(codec, value))));
        return this;
    }

    /** Sets a body that is not JSON; null omits it. */
    public Call content(String type, byte @Nullable [] content) {
        raw = content == null ? null : new Outgoing.Whole(type, content);
        return this;
    }

    /** Sets a text body, sent in the charset that {@code type} names, by default UTF-8. */
    public Call content(String type, @Nullable String text) {
        return content(type, text == null ? null : ContentCharset.encode(type, text));
    }

    /** Sets a streamed body of any length; the stream is read once and then closed. */
    public Call content(String type, @Nullable InputStream content) {
        raw = content == null ? null : new ItemBody(type, content);
        return this;
    }

    /** Selects one of several versions at the same path. */
    public Call version(String header, String value) {
        headers.add(header, value);
        return this;
    }

    /** Adds a file part; makes the body multipart. */
    public Call file(String name, @Nullable Upload file) {
        return file(name, MediaType.OCTETS.text(), file);
    }

    /** Adds a file part, with a media type for a file that has no specific one. */
    public Call file(String name, String type, @Nullable Upload file) {
        multipart = true;
        if (file != null) {
            boolean isUntyped = file.contentType().equals(MediaType.OCTETS.text());
            form.add(new Multipart.File(name, file, isUntyped ? type : file.contentType()));
        }
        return this;
    }

    /** Adds a part for each file; makes the body multipart even if the list is empty. */
    public Call files(String name, @Nullable List<Upload> files) {
        return files(name, MediaType.OCTETS.text(), files);
    }

    /** Adds a part for each file, with a media type for those that have no specific one. */
    public Call files(String name, String type, @Nullable List<Upload> files) {
        multipart = true;
        if (files != null) {
            files.forEach(file -> file(name, type, file));
        }
        return this;
    }

    /** The request to send, the same for each attempt. */
    public Outgoing outgoing() {
        if (!cookies.isEmpty()) {
            headers.add("Cookie", cookies.toString());
        }
        if (isDeclared || procedure != null) {
            headers.set(MeantRoute.HEADER, MeantRoute.of(method, template));
        }
        var request =
                new Outgoing(
                        name,
                        method,
                        path,
                        query.toString(),
                        headers,
                        content(),
                        isMarkedIdempotent || isIdempotentByVerb(),
                        Optional.ofNullable(procedure).map(this::invocation));
        if (added != null) {
            added.mark(request, form, body == null ? NOTHING : body);
        }
        return request;
    }

    /** The verb of a method from a file may come from its name, which promises nothing. */
    private boolean isIdempotentByVerb() {
        return !method.equals("POST")
                && !method.equals("PATCH")
                && (procedure == null || !shapes.get().isFromProto());
    }

    private Invocation invocation(Procedure called) {
        return new Invocation(called.name(), value(called.passing()), shapes);
    }

    private Invocation.Value value(Passing passing) {
        return switch (passing) {
            case BODY -> body == null ? NOTHING : body;
            case NAMED -> () -> JsonWriter.write(Call::writeNamed, arguments);
        };
    }

    private static void writeNamed(JsonWriter out, List<NamedArgument> arguments) {
        out.beginObject();
        for (var argument : arguments) {
            out.name(argument.name());
            argument.value().accept(out);
        }
        out.endObject();
    }

    private <T> void addArgument(String name, Scalar<T> scalar, T value) {
        addArgument(name, out -> out.plain(scalar, value));
    }

    private <T> void addArgument(String name, Scalar<T> scalar, Iterable<T> values) {
        addArgument(name, out -> out.list(values, (to, value) -> to.plain(scalar, value)));
    }

    private void addArgument(String name, Consumer<JsonWriter> value) {
        if (procedure != null && procedure.passing() == Passing.NAMED) {
            arguments.add(new NamedArgument(name, value));
        }
    }

    private Outgoing.Content content() {
        if (items != null) {
            return items;
        }
        if (raw != null) {
            return raw;
        }
        if (body != null) {
            return new Outgoing.Whole(bodyType, body);
        }
        if (multipart) {
            checkParts.run();
            return new Multipart(form);
        }
        return form.isEmpty()
                ? Outgoing.Nothing.HERE
                : new Outgoing.Whole(MediaType.FORM.text(), urlencodedForm());
    }

    private byte[] urlencodedForm() {
        var fields = new StringBuilder();
        for (var part : form) {
            if (part instanceof Multipart.Text text) {
                var encoded = encodedFields == null ? null : encodedFields.get(text);
                appendEncoded(
                        fields,
                        text.name(),
                        encoded == null ? Percent.encode(text.value()) : encoded);
            }
        }
        return fields.toString().getBytes(StandardCharsets.US_ASCII);
    }

    private static void append(StringBuilder pairs, String name, String value) {
        appendEncoded(pairs, name, Percent.encode(value));
    }

    private static void appendEncoded(StringBuilder pairs, String name, String encodedValue) {
        pairs.append(pairs.isEmpty() ? "" : "&");
        pairs.append(Percent.encode(name)).append('=').append(encodedValue);
    }

    /** A parameter, as one member of the object that a remote procedure call takes. */
    private record NamedArgument(String name, Consumer<JsonWriter> value) {}
}
