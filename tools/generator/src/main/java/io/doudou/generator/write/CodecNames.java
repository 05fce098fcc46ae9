package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;

import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.UniqueNames;
import io.doudou.generator.shape.Shapes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Names the codec members of one service, so that routes, client and codecs agree. Each type use
 * has one name, such as {@code ListOfUser}, from which the methods {@code readListOfUser} and
 * {@code writeListOfUser} and the constant {@code LIST_OF_USER} are derived.
 */
final class CodecNames {

    private static final Pattern WORD_BOUNDARY =
            Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    private final CodecPieces pieces;
    private final LibraryLinks links;
    private final boolean differsByDirection;
    private final Map<TypeUse, String> names = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    /** The name of each record's field table and of each enum's {@code Scalar}, by type name. */
    private final Map<String, String> constants = new HashMap<>();

    private final Set<String> takenConstants = new HashSet<>();

    /** Methods that write the fields of a record without the object around them. */
    private final Map<String, String> fieldsMethods = new HashMap<>();

    private final Set<String> writers = new HashSet<>();

    /** The expression for the descriptor of each record, by its qualified name. */
    private final Map<String, CodeBlock> descriptors = new HashMap<>();

    /** The names for a service that also gets message descriptors. */
    CodecNames(Service service, List<Shapes.Message> messages) {
        this(service);
        var shapes = new JavaTypes(service).generated("Shapes");
        for (var each : messages) {
            descriptors.put(
                    each.owner(), CodeBlock.of("$T.shapes().message($S)", shapes, each.name()));
        }
    }

    CodecNames(Service service) {
        this(service, new LibraryLinks(service, "Json"));
    }

    CodecNames(Service service, LibraryLinks links) {
        this.links = links;
        this.pieces = CodecPieces.of(service);
        this.differsByDirection =
                service.declarations(Declaration.RecordType.class).stream()
                        .anyMatch(each -> each.foreign().differsByDirection());
        for (var declaration : service.declarations()) {
            var name = unique(declaration.name());
            names.put(TypeUse.of(reference(declaration)), name);
            pieces.add(name, CodecPieces.weight(declaration));
        }
        for (var method : service.methods()) {
            method.parameters().stream()
                    .filter(CodecNames::isJson)
                    .forEach(parameter -> of(body(parameter.use())));
            of(result(method.result()));
        }
        service.declarations().forEach(this::nameParts);
    }

    LibraryLinks links() {
        return links;
    }

    /** Whether a parameter needs a JSON codec: as the body, or as a {@code @DeepObject}. */
    static boolean isJson(Parameter parameter) {
        return parameter.place() == Place.BODY || parameter.hints().isFlattened();
    }

    /**
     * These names are derived from the type name, so they may collide with those of another type.
     */
    private void nameParts(Declaration declaration) {
        var name = of(reference(declaration));
        switch (declaration) {
            case Declaration.RecordType _ ->
                    constants.put(declaration.name(), uniqueConstant(upper(name) + "_FIELDS"));
            case Declaration.EnumType _ ->
                    constants.put(declaration.name(), uniqueConstant(upper(name) + "_SCALAR"));
            case Declaration.ChoiceType choice -> {
                choice.variants().forEach(shape -> nameFieldsMethod(shape.type()));
                choice.unknown().forEach(this::nameFieldsMethod);
            }
        }
    }

    private void nameFieldsMethod(Type.RecordRef record) {
        if (!fieldsMethods.containsKey(record.name())) {
            var name =
                    UniqueNames.of(
                            of(record) + "Fields",
                            "",
                            each -> !taken.contains(upper(each)) && writers.add(upper(each)));
            pieces.addTo(name, of(record));
            fieldsMethods.put(record.name(), name);
        }
    }

    /** The message descriptor of a record; empty if the service has none. */
    Optional<CodeBlock> descriptor(Declaration.RecordType record) {
        return Optional.ofNullable(descriptors.get(record.javaName().canonicalName()));
    }

    /** A reference to the codec of a body or result, for use in another class. */
    CodeBlock codec(TypeUse use) {
        return CodeBlock.of("$T.$L", pieces.owner(of(use)), constant(use));
    }

    /** As above, for the result of a method. */
    CodeBlock codec(Method method) {
        return codec(result(method.result()));
    }

    /** The codec with which a service reads a body, without its read-only components. */
    CodeBlock requestCodec(TypeUse use) {
        return directed("forRequests", codec(body(use)));
    }

    /** The codec with which a service writes a result, without its write-only components. */
    CodeBlock responseCodec(TypeUse use) {
        return directed("forResponses", codec(result(use)));
    }

    private CodeBlock directed(String method, CodeBlock codec) {
        return differsByDirection
                ? CodeBlock.of("$T.$L($L)", ModuleClasses.JSON_CODEC, method, codec)
                : codec;
    }

    /** A reference to the {@code Scalar} of an enum, for use in another class. */
    CodeBlock codec(Type.EnumRef type) {
        return CodeBlock.of("$T.$L", pieces.owner(of(type)), scalar(type));
    }

    /** A reference to the {@code Scalar} of a map's keys. */
    CodeBlock keys(Type.MapOf map) {
        return map.key() instanceof Type.Scalar scalar
                ? WrapperCode.scalar(scalar)
                : codec((Type.EnumRef) map.key());
    }

    /** A reference to a member generated for a type, for use within the codec classes. */
    CodeBlock member(Type type, String name) {
        return member(of(type), name);
    }

    /** As above, with the owner given by name. */
    CodeBlock member(String owner, String name) {
        return pieces.isSingleClass()
                ? CodeBlock.of("$L", name)
                : CodeBlock.of("$T.$L", pieces.owner(owner), name);
    }

    /** A local variable name that does not shadow a constant or a type. */
    static String local(String name) {
        return name.equals(name.toUpperCase(Locale.ROOT)) || Character.isUpperCase(name.charAt(0))
                ? name + "_"
                : name;
    }

    /**
     * An explicit type argument for a generic method. Type inference takes about a tenth of the
     * compile time of a large service, so the argument is omitted only in small services.
     */
    CodeBlock witness(TypeName type) {
        return pieces.isSingleClass() ? CodeBlock.of("") : CodeBlock.of("<$T>", type);
    }

    CodecPieces pieces() {
        return pieces;
    }

    /** The type for reading a body or a stream element; absence is handled earlier. */
    static TypeUse body(TypeUse use) {
        if (use.type() instanceof Type.StreamOf stream) {
            return body(stream.element());
        }
        return use.present();
    }

    /** The type for writing a result or a stream element; its constraints are not validated. */
    static TypeUse result(TypeUse use) {
        if (use.type() instanceof Type.StreamOf stream) {
            return result(stream.element());
        }
        return use.unconstrained();
    }

    /** The name of a type where it is never null. */
    String of(Type type) {
        return of(TypeUse.of(type));
    }

    /** The name of a use of a type: {@code ListOfUser}, {@code NullableUser}. */
    String of(TypeUse use) {
        var known = names.get(use);
        if (known == null) {
            known =
                    unique(
                            (use.constraints().isEmpty() && !use.refusesNull() ? "" : "Checked")
                                    + use.label());
            names.put(use, known);
            pieces.add(known, CodecPieces.USE_WEIGHT);
        }
        return known;
    }

    /** The constant that holds the codec of a use. */
    String constant(TypeUse use) {
        return upper(of(use));
    }

    /** The constant that holds the fields of a record. */
    String fields(String record) {
        return constants.getOrDefault(record, "");
    }

    /** The constant that holds the {@code Scalar} of an enum. */
    String scalar(Type.EnumRef type) {
        return constants.getOrDefault(type.name(), "");
    }

    /** The name part of the method that writes the fields of a sealed interface's record. */
    String fieldsMethod(Type.RecordRef record) {
        return fieldsMethods.getOrDefault(record.name(), "");
    }

    private static Type reference(Declaration declaration) {
        return switch (declaration) {
            case Declaration.RecordType record -> new Type.RecordRef(record.name());
            case Declaration.EnumType enumType -> new Type.EnumRef(enumType.name());
            case Declaration.ChoiceType choice -> new Type.ChoiceRef(choice.name());
        };
    }

    /** {@code OrderLine} as {@code ORDER_LINE}. */
    static String upper(String name) {
        return WORD_BOUNDARY.matcher(name).replaceAll("_").toUpperCase(Locale.ROOT);
    }

    /** Makes a name unique both as a method name and as a constant name. */
    private String unique(String name) {
        return UniqueNames.of(
                name, "", each -> !writers.contains(upper(each)) && taken.add(upper(each)));
    }

    private String uniqueConstant(String name) {
        return UniqueNames.of(name, "_", each -> !taken.contains(each) && takenConstants.add(each));
    }

    /** Every constant that could be among the fields of the class. */
    Set<String> constants() {
        var all = new HashSet<>(taken);
        all.addAll(constants.values());
        return all;
    }
}
