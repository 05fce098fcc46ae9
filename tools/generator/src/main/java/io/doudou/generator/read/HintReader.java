package io.doudou.generator.read;

import io.doudou.codec.tree.Json;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.ExampleText;
import io.doudou.generator.model.Hints;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;

/** Reads defaults and examples of parameters and record components, also Swagger's examples. */
final class HintReader {

    private static final String DEFAULT = "io.doudou.service.Default";
    private static final String EXAMPLE = "io.doudou.service.Example";
    private static final String SWAGGER = "io.swagger.v3.oas.annotations.";

    private final ReaderContext context;
    private final DeclarationReader declarations;

    HintReader(ReaderContext context, DeclarationReader declarations) {
        this.context = context;
        this.declarations = declarations;
    }

    /** Reads the hints of a value, and reports those that do not suit its type. */
    Hints read(Element element, List<AnnotationMirror> mirrors, TypeUse use, Site site) {
        var defaultValue = text(mirrors, DEFAULT, "value");
        var example =
                text(mirrors, EXAMPLE, "value")
                        .or(() -> text(mirrors, SWAGGER + "media.Schema", "example"))
                        .or(() -> text(mirrors, SWAGGER + "Parameter", "example"));
        if (defaultValue.isEmpty() && example.isEmpty()) {
            return Hints.NONE;
        }
        context.ledger().applyAttribute(element, SWAGGER + "media.Schema", "example");
        context.ledger().applyAttribute(element, SWAGGER + "Parameter", "example");
        defaultValue.ifPresent(text -> checkDefault(text, use, site));
        example.ifPresent(text -> checkExample(text, ExampleText.subject(use), site));
        return new Hints(defaultValue, example, List.of());
    }

    private Optional<String> text(List<AnnotationMirror> mirrors, String name, String member) {
        return mirrors.stream()
                .filter(annotation -> Annotations.name(annotation).equals(name))
                .map(annotation -> (String) Annotations.value(annotation, member))
                .filter(text -> !text.isEmpty() || name.equals(DEFAULT))
                .findFirst();
    }

    private void checkDefault(String text, TypeUse use, Site site) {
        if (use.nullable()) {
            context.reportError(
                    site, "a value with a @Default is never absent: make it non-nullable");
        } else {
            check("@Default", text, use.type(), site);
        }
    }

    private void checkExample(String text, TypeUse use, Site site) {
        if (!ExampleText.isJson(use.type())) {
            check("@Example", text, use.type(), site);
            return;
        }
        boolean isList = use.element().isPresent();
        var wanted = isList ? Json.Elements.class : Json.Members.class;
        var json = ExampleText.json(text);
        if (json.filter(each -> use.type() instanceof Type.Anything || wanted.isInstance(each))
                .isEmpty()) {
            var kind = isList ? "array" : "object";
            context.reportError(site, "@Example must be a JSON " + kind + " here, but is " + text);
        }
    }

    private void check(String annotation, String text, Type type, Site site) {
        boolean fits =
                switch (type) {
                    case Type.Scalar scalar -> fits(text, scalar.kind());
                    case Type.EnumRef reference -> isConstant(text, reference);
                    default -> {
                        context.reportError(
                                site,
                                annotation + " is only for scalars and enums: remove it here");
                        yield true;
                    }
                };
        if (!fits) {
            context.reportError(site, annotation + " must be a value of the type, but is " + text);
        }
    }

    private boolean isConstant(String text, Type.EnumRef reference) {
        return !(declarations.declaration(reference) instanceof Declaration.EnumType type)
                || type.constants().stream().anyMatch(constant -> constant.wireName().equals(text));
    }

    private static boolean fits(String text, ScalarKind kind) {
        try {
            switch (kind) {
                case BYTE -> Byte.parseByte(text);
                case SHORT -> Short.parseShort(text);
                case INT -> Integer.parseInt(text);
                case LONG, CLAMPED_LONG -> Long.parseLong(text);
                case BIG_INTEGER -> new BigInteger(text);
                case FLOAT, DOUBLE, DECIMAL -> new BigDecimal(text);
                default -> {}
            }
            return kind != ScalarKind.BOOLEAN || text.equals("true") || text.equals("false");
        } catch (NumberFormatException none) {
            return false;
        }
    }
}
