package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.codec.FieldKind;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.MessageShape;
import io.doudou.codec.NonFinite;
import io.doudou.codec.Scalar;
import io.doudou.codec.ServiceShapes;
import io.doudou.codec.UnknownFields;
import io.doudou.codec.ValueTypes;
import io.doudou.codec.binary.EitherJson;
import io.doudou.codec.binary.Encodings;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Problem;
import io.doudou.fault.Problems;
import io.doudou.http.form.DeepObjects;
import io.doudou.http.form.TextBody;
import io.doudou.http.form.UploadForm;
import io.doudou.http.items.ItemLines;
import io.doudou.http.items.ItemSource;
import io.doudou.http.text.ContentCharset;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.ParameterName;
import io.doudou.http.text.QueryParameters;
import io.doudou.memory.Decoding;
import io.doudou.memory.Sizes;
import io.doudou.protocol.Value;
import io.doudou.service.Upload;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Decodes the parameters of one request for a generated handler and collects all validation
 * problems. Not thread-safe.
 *
 * <p>A required value that is missing or malformed is recorded and read as null; the handler calls
 * {@link #throwIfInvalid} before it uses any value.
 *
 * <pre>{@code
 * var input = Input.of(request);
 * var id = input.query("id").required(Scalar.LONG);
 * input.check("id", id == null || id >= 1, "must be at least 1");
 * input.throwIfInvalid();
 * }</pre>
 */
@Internal
public final class Input {

    private static final String MISSING = "is required";
    private static final String AUTHORIZATION = "Authorization";
    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final String REPEATED = "must appear only once";

    private final Request request;
    private final Problems problems = new Problems();
    private @Nullable QueryParameters query;
    private @Nullable QueryParameters form;
    private @Nullable MergePatch mergePatch;
    private @Nullable MisplacedFields misplaced;
    private boolean isAuthorizationMissing;

    /** The media type of a form or XML body; empty for JSON. */
    private String textType = "";

    /** Whether the method is from a {@code .proto} file. */
    private boolean isOfProto;

    /** Reads the body of such a method; null for other bodies. */
    private @Nullable EitherJson eitherJson;

    /** The request message of such a method; null for other methods. */
    private @Nullable MessageShape protoRequest;

    private Input(Request request) {
        this.request = request;
    }

    public static Input of(Request request) {
        return new Input(request);
    }

    /**
     * Lets {@link #body} read forms and XML as well as JSON.
     *
     * @param types their media types
     * @throws Fault 415 when the request has another one
     */
    public Input taking(String... types) {
        var sent = contentType();
        boolean isText = hasBody() ? !TextBody.isJson(sent) : RawContent.isOneOf(sent, types);
        if (request.protocol() == Request.Protocol.HTTP && isText) {
            RawContent.check(request, types);
            textType = sent;
        } else if (request.protocol() == Request.Protocol.HTTP && hasBody()) {
            ContentCharset.requireUtf8(sent);
        }
        return this;
    }

    /** Lets body and query have both forms of a message's JSON: see {@link EitherJson}. */
    public Input takingEitherJson(ServiceShapes shapes, String procedure, Passing passing) {
        isOfProto = true;
        protoRequest = shapes.procedure(procedure).map(each -> each.request()).orElse(null);
        if (passing == Passing.BODY) {
            eitherJson = EitherJson.of(shapes.procedure(procedure).orElseThrow().request());
        }
        return this;
    }

    private String contentType() {
        return request.headers().first(HeaderNames.CONTENT_TYPE).orElse("");
    }

    /** Lets the query write these names in any case. Call before any parameter is read. */
    public void queryInAnyCase(String... names) {
        query = queryPairs().spelledAs(List.of(names));
    }

    /** Values of a query parameter. */
    public Values query(String name) {
        var arguments = request.arguments();
        return arguments == null
                ? inQuery(name, queryPairs().all(name))
                : argument(arguments, name);
    }

    /** Values of a query parameter that has several names. */
    public Values query(String name, String... aliases) {
        if (request.arguments() != null) {
            return query(name);
        }
        var texts = new ArrayList<>(queryPairs().all(name));
        Arrays.stream(aliases)
                .filter(alias -> !ParameterName.isSame(alias, name))
                .forEach(alias -> texts.addAll(queryPairs().all(alias)));
        return inQuery(name, texts);
    }

    private MisplacedFields misplaced() {
        if (misplaced == null) {
            misplaced = new MisplacedFields();
        }
        return misplaced;
    }

    private Values inQuery(String name, List<String> texts) {
        if (texts.isEmpty() && hasBody()) {
            misplaced().noteAbsentFromQuery(name);
        }
        return new Values(
                name,
                isUnsigned64(name) ? texts.stream().map(Input::asSigned).toList() : texts,
                problems,
                isOfProto ? Values.Origin.QUERY_OF_PROTO : Values.Origin.OTHER);
    }

    private boolean isUnsigned64(String name) {
        var field = protoRequest == null ? null : protoRequest.field(name);
        return field != null
                && (field.kind() == FieldKind.UINT64 || field.kind() == FieldKind.FIXED64);
    }

    /** Returns any other text unchanged, for its reader to judge. */
    private static String asSigned(String unsigned) {
        try {
            return unsigned.matches("[0-9]{19,20}")
                    ? Long.toString(Long.parseUnsignedLong(unsigned))
                    : unsigned;
        } catch (NumberFormatException tooLarge) {
            return unsigned;
        }
    }

    /**
     * Values of a form field, urlencoded or the text parts of multipart; when the body has none, of
     * the query parameter of that name.
     */
    public Values form(String name) {
        if (request.arguments() != null) {
            return argument(request.arguments(), name);
        }
        var uploads = uploadForm();
        var values = formTexts(name);
        misplaced().noteReadFromForm(name);
        check(name, uploads == null || uploads.files(name).isEmpty(), "must be text, not a file");
        return values.isEmpty()
                ? query(name)
                : new Values(name, values, problems, Values.Origin.FORM);
    }

    private List<String> formTexts(String name) {
        var uploads = uploadForm();
        return uploads != null ? uploads.texts(name) : formPairs().all(name);
    }

    /** The value of a path variable. */
    public Values path(String name) {
        if (request.arguments() != null) {
            return argument(request.arguments(), name);
        }
        var value = request.pathVariables().get(name);
        return new Values(name, value == null ? List.of() : List.of(value), problems);
    }

    /** Values of a header. A required {@code Authorization} header that is missing causes a 401. */
    public Values header(String name) {
        if (request.arguments() != null && !CheckedFilter.hasChanged(request, name)) {
            return argument(request.arguments(), name);
        }
        var values = request.headers().all(name);
        isAuthorizationMissing |= values.isEmpty() && name.equalsIgnoreCase(AUTHORIZATION);
        return new Values(name, values, problems);
    }

    /** The value of a cookie; the first, most specific one if repeated (RFC 6265, 5.4). */
    public Values cookie(String name) {
        var values = Cookies.all(request.headers(), name);
        if (request.arguments() != null
                && (values.isEmpty() || !CheckedFilter.hasChanged(request, HeaderNames.COOKIE))) {
            return argument(request.arguments(), name);
        }
        return new Values(name, values.subList(0, Math.min(1, values.size())), problems);
    }

    /**
     * The JSON body; null when it is missing or wrong, which is recorded under {@code name}.
     *
     * @throws Fault 400 for a malformed message in another encoding
     */
    public <T extends @Nullable Object> @Nullable T body(String name, JsonCodec<T> codec) {
        var rawBody = rawBody(name);
        if (rawBody == null && isEmptyMessage()) {
            return read(new Body.Bytes(new byte[] {'{', '}'}), name, codec);
        }
        if (rawBody == null) {
            problems.add(name, MISSING);
            return null;
        }
        return read(rawBody, name, codec);
    }

    /** Callers of a {@code .proto} method's route send no body for a message without values. */
    private boolean isEmptyMessage() {
        return protoRequest != null
                && protoRequest.form() == MessageShape.Form.RECORD
                && request.protocol() == Request.Protocol.HTTP
                && !(request.body() instanceof Body.Stream);
    }

    /**
     * The JSON body, or null when the request has none.
     *
     * @throws Fault 400 for a malformed message in another encoding
     */
    public <T extends @Nullable Object> @Nullable T optionalBody(String name, JsonCodec<T> codec) {
        var rawBody = rawBody(name);
        return rawBody == null ? null : read(rawBody, name, codec);
    }

    private <T extends @Nullable Object> @Nullable T read(
            Body.Bytes body, String name, JsonCodec<T> codec) {
        return Decoding.isSmall(body.length())
                ? decode(body, name, codec)
                : Decoding.<@Nullable T, RuntimeException>charged(() -> decode(body, name, codec));
    }

    private <T extends @Nullable Object> @Nullable T decode(
            Body.Bytes body, String name, JsonCodec<T> codec) {
        return textType.isEmpty()
                ? readMessage(body, name, ofMessage(codec), problems)
                : TextBody.read(textType, body.content(), name, codec, problems);
    }

    private <T extends @Nullable Object> T readMessage(
            Body.Bytes body, String name, JsonCodec<T> codec, Problems found) {
        if (eitherJson == null || body.message() != null) {
            return body.read(name, codec, found);
        }
        try {
            return eitherJson.read(body.content(), name, codec, found);
        } catch (Malformed broken) {
            throw Body.Bytes.unreadable(broken);
        }
    }

    /** A message may have NaN or infinity, also after a filter has replaced it by its JSON. */
    private <T extends @Nullable Object> JsonCodec<T> ofMessage(JsonCodec<T> codec) {
        return request.answerEncoding() == null ? codec : NonFinite.allowedIn(codec);
    }

    /**
     * Checks that the body, if it is a JSON Merge Patch, has no part of an object that is replaced.
     *
     * @param path that of the object; to refuse and not warn, followed by an empty string and the
     *     members that make the object whole: see {@link MergePatch#check}
     * @throws Fault 400 for a part
     */
    public void checkMergePatch(String... path) {
        if (contentType().regionMatches(true, 0, MERGE_PATCH, 0, MERGE_PATCH.length())
                && request.body() instanceof Body.Bytes body
                && !body.isEmpty()) {
            if (mergePatch == null) {
                mergePatch = MergePatch.of(body);
            }
            mergePatch.check(List.of(path));
        }
    }

    /**
     * Checks that an id in the body, if it is set, is that of the path.
     *
     * @param name that of the body's member
     * @param refuses false to log a warning instead
     * @throws Fault 400 for another id
     */
    public <T> void checkPathId(
            String route,
            String name,
            Scalar<T> type,
            T ofPath,
            @Nullable T ofBody,
            boolean refuses) {
        if (ofBody != null && !ofBody.equals(ofPath)) {
            PathIds.report(route, name, type.format(ofBody), refuses, problems);
            problems.throwIfAny();
        }
    }

    /**
     * The values that the caller streams; empty if the request has no body. An invalid value fails
     * the source: {@code values[3].name is required}.
     */
    public <T> Source<T> items(String name, JsonCodec<T> codec) {
        return request.body() instanceof Body.Stream stream
                        && stream.content() instanceof ItemLines lines
                ? new ItemSource<>(
                        "the caller's " + name,
                        lines,
                        (value, index) -> item(value, name + "[" + index + "]", ofMessage(codec)),
                        problem -> new Cancelled("the caller's " + name + " broke off"),
                        Decoding::release)
                : Source.of(List.of());
    }

    private <T> T item(Value sent, String name, JsonCodec<T> codec) {
        var body =
                sent instanceof Value.Encoded message
                        ? new Body.Bytes(EncodedMessage.of(message))
                        : new Body.Bytes(sent.json());
        var problems = new Problems();
        var value =
                Decoding.isSmall(body.length())
                        ? readMessage(body, name, codec, problems)
                        : Decoding.charged(() -> readMessage(body, name, codec, problems));
        problems.throwIfAny();
        if (value == null) {
            throw new Fault(400, "body.malformed", name + " must not be null");
        }
        return value;
    }

    private static <T> T readJson(byte[] json, String name, JsonCodec<T> codec, Problems problems) {
        return Decoding.isSmall(json.length)
                ? JsonReader.read(json, name, codec, problems)
                : Decoding.charged(() -> JsonReader.read(json, name, codec, problems));
    }

    /**
     * Decodes an object from bracketed query parameters: {@code filter[name]=Ada}.
     *
     * @param isRequired whether it is a problem when there is none
     * @return null when there is none, or after a problem
     */
    public <T> @Nullable T queryObject(String name, JsonCodec<T> codec, boolean isRequired) {
        var tree = new DeepObjects.Tree(name);
        queryPairs().forEach(tree::add);
        return read(tree, name, codec, isRequired);
    }

    /** Like {@link #queryObject}, for form fields. */
    public <T> @Nullable T formObject(String name, JsonCodec<T> codec, boolean isRequired) {
        var tree = DeepObjects.Tree.charged(name, this::eachField);
        return read(tree, name, codec, isRequired);
    }

    /** Records a problem if the query has a plain value where an object is expected. */
    public void checkQueryObject(String name) {
        queryPairs().forEach((each, text) -> checkObject(name, each, text));
    }

    /** Like {@link #checkQueryObject}, for form fields. */
    public void checkFormObject(String name) {
        eachField((each, text) -> checkObject(name, each, text));
    }

    private void checkObject(String name, String sent, String text) {
        check(name, !sent.equals(name) || text.isEmpty(), "must be an object");
    }

    private void eachField(BiConsumer<String, String> use) {
        var uploads = uploadForm();
        if (uploads == null) {
            formPairs().forEach(use);
            return;
        }
        for (var each : uploads.names()) {
            uploads.texts(each).forEach(text -> use.accept(each, text));
        }
    }

    private <T> @Nullable T read(
            DeepObjects.Tree tree, String name, JsonCodec<T> codec, boolean isRequired) {
        var json = tree.json();
        if (json == null) {
            check(name, !isRequired, MISSING);
            return null;
        }
        // Numbers and booleans arrive as strings here.
        var tolerant = JsonCodec.tolerant(codec);
        var found = new Problems();
        var value = readJson(json, name, tolerant, found);
        if (found.count() > 0 && json[0] == '[') {
            // The keys of a map may be 0 and 1, too.
            var others = new Problems();
            var map = readJson(tree.object(), name, tolerant, others);
            if (others.count() == 0) {
                return map;
            }
        }
        found.list().forEach(each -> problems.add(each.name(), each.detail()));
        return value;
    }

    private Body.@Nullable Bytes rawBody(String name) {
        if (request.arguments() != null) {
            return request.arguments().body(name);
        }
        if (request.body() instanceof Body.Bytes bytes && !bytes.isEmpty()) {
            return bytes;
        }
        // An empty body is a valid form, but not valid XML.
        return textType.isEmpty() ? null : new Body.Bytes(new byte[0]);
    }

    private Values argument(Arguments arguments, String name) {
        try {
            return new Values(name, arguments.texts(name), problems, Values.Origin.MESSAGE);
        } catch (IllegalArgumentException noValue) {
            problems.add(name, "must be a value or a list of values");
            return new Values(name, List.of(), new Problems());
        }
    }

    /** Whether the request has a body; an empty one with a media type counts. */
    public boolean hasBody() {
        return !(request.body() instanceof Body.None)
                && (!(request.body() instanceof Body.Bytes bytes)
                        || !bytes.isEmpty()
                        || request.headers().first(HeaderNames.CONTENT_TYPE).isPresent());
    }

    /**
     * The body of a request that is not JSON.
     *
     * @param types media types that it may have; {@code image/*} stands for all images
     * @throws Fault 415 when it has another one
     */
    public byte[] bytes(String... types) {
        try (var in = stream(types)) {
            return in.readAllBytes();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /**
     * The request body as text in the charset that it names, by default UTF-8; see {@link #bytes}.
     *
     * @throws Fault 415 for an unknown charset, 400 for bytes that are invalid in it
     */
    public String text(String... types) {
        return ContentCharset.decodeBody(contentType(), bytes(types));
    }

    /** The request body as a stream, valid only while the handler runs; see {@link #bytes}. */
    public InputStream stream(String... types) {
        RawContent.check(request, types);
        return switch (request.body()) {
            case Body.None _ -> InputStream.nullInputStream();
            case Body.Bytes bytes -> new ByteArrayInputStream(bytes.content());
            case Body.Stream stream -> stream.content();
        };
    }

    /** The file part of that name; missing is a problem. */
    public @Nullable Upload file(String name) {
        int before = problems.count();
        var file = optionalFile(name);
        check(name, file != null || problems.count() > before, MISSING);
        return file;
    }

    /** The file part of that name, or null. */
    public @Nullable Upload optionalFile(String name) {
        var files = files(name);
        check(name, files.size() <= 1, REPEATED);
        return files.isEmpty() ? null : files.getFirst();
    }

    /** All file parts of that name in the order received. */
    public List<Upload> files(String name) {
        var uploads = uploadForm();
        if (uploads == null) {
            return List.of();
        }
        check(name, !uploads.hasText(name), "must be a file, not text");
        return uploads.files(name);
    }

    /**
     * Records a problem when a constraint does not hold.
     *
     * @param name of the parameter
     * @param rule completes a sentence that starts with the name: "must be at least 1"
     */
    public void check(String name, boolean holds, String rule) {
        if (!holds) {
            problems.add(name, rule);
        }
    }

    /**
     * Records a problem for each list element that violates a constraint, under a name with its
     * index: {@code tags[2]}.
     */
    public <T> void checkEach(String name, List<T> values, Predicate<T> holds, String rule) {
        for (int i = 0; i < values.size(); i++) {
            if (!holds.test(values.get(i))) {
                problems.add(name + "[" + i + "]", rule);
            }
        }
    }

    /** Records the problems that a validator finds in a value other than null, below that name. */
    public <T> void validate(String name, @Nullable T value, Function<T, List<Problem>> validator) {
        if (value != null) {
            validator.apply(value).forEach(each -> problems.add(name + each.name(), each.detail()));
        }
    }

    /** As {@link #validate}, for each element of a list. */
    public <T> void validateEach(
            String name, List<T> values, Function<T, List<Problem>> validator) {
        for (int i = 0; i < values.size(); i++) {
            validate(name + "[" + i + "]", values.get(i), validator);
        }
    }

    /**
     * Creates the fault for values that a record's constructor rejected.
     *
     * @param name of the parameter
     * @return 400 with the message of the constructor
     */
    public Fault rejected(String name, IllegalArgumentException failure) {
        var message = failure.getMessage();
        problems.add(name, message == null ? "is not valid" : message);
        return Fault.invalid(problems.list());
    }

    /**
     * Builds a message whose fields are query parameters, with its unknown fields.
     *
     * @throws Fault when these are not valid
     */
    public <T> T withUnknownFields(
            MessageShape shape, JsonCodec<T> codec, Function<UnknownFields, T> make) {
        var unknown = query(UnknownFields.MEMBER).optional(Scalar.UNKNOWN_FIELDS);
        throwIfInvalid();
        if (unknown == null) {
            return make.apply(UnknownFields.NONE);
        }
        var merge = Encodings.merge(shape, codec);
        try {
            var record = make.apply(unknown);
            return merge.knowsAnyOf(unknown) ? merge.merged(record) : record;
        } catch (IllegalArgumentException invalid) {
            throw rejected("query", invalid);
        }
    }

    /** Records a problem for each parameter of the query that has none of these names. */
    public void checkQuery(String... names) {
        if (request.arguments() == null) {
            checkNames(queryPairs().names(), names);
        }
    }

    /** Like {@link #checkQuery}, for the fields of a urlencoded or multipart form. */
    public void checkForm(String... names) {
        if (request.arguments() == null) {
            var uploads = uploadForm();
            checkNames(uploads != null ? uploads.names() : formPairs().names(), names);
        }
    }

    private void checkNames(Set<String> sent, String... names) {
        for (var name : sent) {
            if (Arrays.stream(names).noneMatch(known -> isKnown(name, known))) {
                problems.add(ParameterName.sanitized(name), "is not known");
            }
        }
    }

    /**
     * @param known the declared name; for an object it ends with an opening bracket
     */
    private static boolean isKnown(String name, String known) {
        return known.endsWith("[") ? name.startsWith(known) : ParameterName.isSame(name, known);
    }

    /** How many problems were recorded so far. */
    public int problemCount() {
        return problems.count();
    }

    /**
     * Ends decoding.
     *
     * @throws io.doudou.fault.Fault 400 with all problems, when there is any; 401 when a required
     *     {@code Authorization} header is missing
     */
    public void throwIfInvalid() {
        if (misplaced != null && (form != null || uploadForm() != null)) {
            misplaced.report(this::formTexts, problems);
        }
        if (isAuthorizationMissing
                && problems.list().stream().anyMatch(Input::isMissingAuthorization)) {
            throw new Fault(401, "authorization.missing", "The Authorization header is required.");
        }
        problems.throwIfAny();
    }

    private static boolean isMissingAuthorization(Problem problem) {
        return problem.name().equalsIgnoreCase(AUTHORIZATION) && problem.detail().equals(MISSING);
    }

    private QueryParameters queryPairs() {
        if (query == null) {
            query = QueryParameters.of(request.query());
        }
        return query;
    }

    private @Nullable UploadForm uploadForm() {
        return request.body() instanceof Body.Stream stream
                        && stream.content() instanceof UploadForm uploads
                ? uploads
                : null;
    }

    private QueryParameters formPairs() {
        if (form == null) {
            form =
                    request.body() instanceof Body.Bytes bytes
                            ? decodeForm(bytes.content())
                            : QueryParameters.NONE;
        }
        return form;
    }

    /** curl labels any body as a form. JSON would be one unknown field, and all others absent. */
    private QueryParameters decodeForm(byte[] body) {
        var start = new String(body, 0, Math.min(body.length, 32), StandardCharsets.ISO_8859_1);
        if (start.startsWith("{") && start.substring(1).stripLeading().startsWith("\"")) {
            throw new Fault(
                    400, "body.malformed", "The body is JSON, but this method takes a form.");
        }
        return ContentCharset.decodeForm(contentType(), body);
    }

    /** The values of one parameter in one part of the request, such as the query. */
    public static final class Values {

        private enum Origin {
            FORM,
            MESSAGE,
            QUERY_OF_PROTO,
            OTHER
        }

        private final String name;
        private final List<String> texts;
        private final Problems problems;
        private final Origin origin;

        private Values(String name, List<String> texts, Problems problems) {
            this(name, texts, problems, Origin.OTHER);
        }

        private Values(String name, List<String> texts, Problems problems, Origin origin) {
            this.origin = origin;
            this.name = name;
            this.texts = texts;
            this.problems = problems;
        }

        /** Splits each value at a separator. */
        public Values separatedBy(String separator) {
            for (var text : texts) {
                Decoding.charge(Sizes.ofParameters(partCount(text, separator), text.length()));
            }
            var parts =
                    texts.stream()
                            .filter(text -> !text.isEmpty())
                            .flatMap(text ->
                                    Pattern.compile(separator, Pattern.LITERAL).splitAsStream(text))
                            .toList();
            return new Values(name, parts, problems);
        }

        private static int partCount(String text, String separator) {
            int count = 1;
            for (int at = 0; at < text.length(); at++) {
                count += text.startsWith(separator, at) ? 1 : 0;
            }
            return count;
        }

        /** The value; null and a problem when it is missing, repeated or malformed. */
        public <T> @Nullable T required(Scalar<T> scalar) {
            if (texts.isEmpty() || isLeftEmpty(scalar)) {
                problems.add(name, MISSING);
                return null;
            }
            return optional(scalar);
        }

        /** The value, or null if it is absent or left empty; repeated or malformed is a problem. */
        public <T> @Nullable T optional(Scalar<T> scalar) {
            if (texts.size() > 1) {
                problems.add(name, REPEATED);
                return null;
            }
            return texts.isEmpty() || isLeftEmpty(scalar)
                    ? null
                    : parse(scalar, texts.getFirst(), name);
        }

        /** Like {@link #optional}, but an empty text is parsed instead of counting as absent. */
        public <T> @Nullable T ifGiven(Scalar<T> scalar) {
            return texts.size() == 1 ? parse(scalar, texts.getFirst(), name) : optional(scalar);
        }

        /** The value, or the parsed {@code fallback} if it is absent. */
        public <T> @Nullable T orElse(Scalar<T> scalar, String fallback) {
            return texts.isEmpty() || isLeftEmpty(scalar)
                    ? scalar.parse(fallback)
                    : optional(scalar);
        }

        /** Whether the caller has sent a value. */
        public boolean isGiven(Scalar<?> scalar) {
            return !texts.isEmpty() && !isLeftEmpty(scalar);
        }

        /** Forms also send the fields that were left empty. */
        private boolean isLeftEmpty(Scalar<?> scalar) {
            return texts.size() == 1 && texts.getFirst().isEmpty() && !scalar.takesEmptyText();
        }

        /** All values in the order received; empty when there is none, or all were left empty. */
        public <T> List<T> list(Scalar<T> scalar) {
            return isListLeftEmpty(scalar) ? new ArrayList<>() : listAsGiven(scalar);
        }

        /** Dropping only some of the fields would shift the others. */
        private boolean isListLeftEmpty(Scalar<?> scalar) {
            return !texts.isEmpty()
                    && texts.getFirst().isEmpty()
                    && !scalar.takesEmptyText()
                    && texts.stream().allMatch(String::isEmpty);
        }

        /** Like {@link #list}, but an empty text is parsed instead of counting as absent. */
        public <T> List<T> listAsGiven(Scalar<T> scalar) {
            var values = new ArrayList<T>(texts.size());
            for (int i = 0; i < texts.size(); i++) {
                var value = parse(scalar, texts.get(i), name + "[" + i + "]");
                if (value != null) {
                    values.add(value);
                }
            }
            return values;
        }

        private <T> @Nullable T parse(Scalar<T> scalar, String text, String where) {
            var nonFinite = origin == Origin.MESSAGE ? NonFinite.parse(scalar, text) : null;
            if (nonFinite != null) {
                return nonFinite;
            }
            try {
                // A checkbox without a value of its own sends "on".
                boolean isChecked =
                        origin == Origin.FORM
                                && text.equals("on")
                                && scalar.rule().equals(Scalar.BOOLEAN.rule());
                return origin == Origin.QUERY_OF_PROTO
                        ? EitherJson.parse(scalar, text)
                        : scalar.parse(isChecked ? "true" : text);
            } catch (ValueTypes.Refusal refusal) {
                problems.add(where, refusal.detail());
                return null;
            } catch (IllegalArgumentException broken) {
                problems.add(where, "must be " + scalar.rule());
                return null;
            }
        }
    }
}
