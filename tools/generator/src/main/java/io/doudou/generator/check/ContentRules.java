package io.doudou.generator.check;

import io.doudou.generator.model.BodyKind;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Success;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.regex.Pattern;

/** Checks that the Java type of a body matches its media types. */
final class ContentRules extends Rules {

    private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]+/[\\w.+-]+(;.*)?");
    private static final String RAW_TYPES_MESSAGE =
            "@Content is for byte[], String and InputStream";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Pattern ALTERNATIVE_TYPE =
            Pattern.compile("[\\w.-]+/([\\w.*-]+\\+)?(xml|json)|" + Pattern.quote(FORM));
    private static final Pattern MEDIA_RANGE = Pattern.compile("[\\w.+-]+/\\*|\\*/\\*");

    @Override
    void check(Service service) {
        service.methods().forEach(this::check);
    }

    private void check(Method method) {
        if (method.returnsRaw() && (!isRawType(method.result()) || method.result().nullable())) {
            add(method, RAW_TYPES_MESSAGE + ", never null");
        }
        if ((method.returnsRaw() || method.returnsEmptyWithType())
                && !isMediaType(method.settings().mediaType())) {
            add(method, "@Content needs one media type such as \"image/png\" here");
        }
        if (method.returnsXml() && !isPlain(method)) {
            add(
                    method,
                    "XML needs a result that can also be JSON, without Created, Reply or"
                            + " @Status(204)");
        }
        if (method.settings().isMultipart() && method.consumes() != BodyKind.MULTIPART) {
            add(method, "@Multipart is for a method that takes the fields of a form");
        }
        for (var parameter : method.parameters()) {
            if (parameter.place() == Place.BODY) {
                checkAlternativeTypes(parameter);
            }
            if (parameter.place() == Place.CONTENT) {
                if (!isRawType(parameter.use())) {
                    add(parameter, RAW_TYPES_MESSAGE);
                }
                var types = parameter.hints().mediaTypes();
                if (types.isEmpty()
                        || !isMediaType(types.getFirst())
                        || !types.stream().allMatch(ContentRules::isMediaTypeOrRange)) {
                    add(
                            parameter,
                            "@Content needs media types, the one that clients send first:"
                                    + " {\"image/png\", \"image/*\"}");
                }
            }
        }
    }

    private static boolean isPlain(Method method) {
        boolean isValue =
                switch (method.result().type()) {
                    case Type.Nothing _,
                            Type.Raw _,
                            Type.StreamOf _,
                            Type.Download _,
                            Type.Upload _ ->
                            false;
                    default -> true;
                };
        return isValue
                && method.success().form() == Success.Form.PLAIN
                && !method.success().isEmptyWhenAbsent();
    }

    /** Checks the media types that a body accepts as alternatives to JSON. */
    private void checkAlternativeTypes(Parameter body) {
        for (var type : body.hints().mediaTypes().stream().skip(1).toList()) {
            if (!ALTERNATIVE_TYPE.matcher(type).matches()) {
                add(body, "@Body takes forms and XML besides JSON, but not " + type);
            } else if (type.equals(FORM) && !isObject(body.use().value().type())) {
                add(body, "a form has named fields: take a record or a Map");
            }
        }
    }

    private static boolean isObject(Type type) {
        return type instanceof Type.RecordRef
                || type instanceof Type.ChoiceRef
                || type instanceof Type.MapOf
                || type instanceof Type.Anything;
    }

    private static boolean isMediaType(String text) {
        return MEDIA_TYPE.matcher(text).matches();
    }

    private static boolean isMediaTypeOrRange(String text) {
        return isMediaType(text) || MEDIA_RANGE.matcher(text).matches();
    }

    private static boolean isRawType(TypeUse use) {
        return use.type() instanceof Type.Raw
                || use.type().is(ScalarKind.BYTES)
                || use.type().isPlain(ScalarKind.STRING);
    }
}
