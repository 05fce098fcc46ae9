package io.doudou.generator.write;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Converts types of the model to types of JavaPoet. */
final class JavaTypes {

    private final Service service;

    JavaTypes(Service service) {
        this.service = service;
    }

    Service service() {
        return service;
    }

    static ClassName className(JavaName name) {
        var simpleNames = name.simpleNames();
        return ClassName.get(
                name.packageName(),
                simpleNames.getFirst(),
                simpleNames.subList(1, simpleNames.size()).toArray(String[]::new));
    }

    /**
     * The name of a generated class: that of the interface with a suffix, {@code
     * UserServiceClient}.
     */
    ClassName generated(String suffix) {
        return ClassName.get(
                service.javaName().packageName(), service.javaName().simpleName() + suffix);
    }

    /** A constant that creates the message descriptors at first use. */
    static FieldSpec shapes(ClassName generated) {
        var supplier =
                ParameterizedTypeName.get(
                        ClassName.get(Supplier.class), ModuleClasses.SERVICE_SHAPES);
        return Constants.field(supplier, "SHAPES", CodeBlock.of("$T::shapes", generated));
    }

    /** String literals, separated by commas. */
    static CodeBlock literals(Stream<String> texts) {
        return texts.map(text -> CodeBlock.of("$S", text)).collect(CodeBlock.joining(", "));
    }

    TypeName of(TypeUse use) {
        return of(use.type());
    }

    /** The return type of a method, including a wrapper for status and headers. */
    TypeName ofResult(Method method) {
        var argument = boxed(method.result());
        return switch (method.success().form()) {
            case PLAIN -> of(method.result());
            case CREATED -> ParameterizedTypeName.get(ModuleClasses.CREATED, argument);
            case REPLY -> ParameterizedTypeName.get(ModuleClasses.REPLY, argument);
        };
    }

    TypeName boxed(TypeUse use) {
        return of(use).box();
    }

    TypeName of(Type type) {
        return switch (type) {
            case Type.Scalar scalar -> scalar(scalar);
            case Type.Reference reference -> declared(service.declaration(reference));
            case Type.ListOf list ->
                    generic(list.isCollection() ? Collection.class : List.class, list.element());
            case Type.SetOf set -> generic(Set.class, set.element());
            case Type.ArrayOf array -> ArrayTypeName.of(of(array.element()));
            case Type.MapOf map ->
                    ParameterizedTypeName.get(
                            ClassName.get(Map.class), of(map.key()), boxed(map.value()));
            case Type.OptionalOf optional -> optional(optional);
            case Type.ChangeOf change ->
                    ParameterizedTypeName.get(ModuleClasses.CHANGE, boxed(change.value()));
            case Type.StreamOf stream ->
                    ParameterizedTypeName.get(ModuleClasses.SOURCE, boxed(stream.element()));
            case Type.Anything any ->
                    any.isWellKnown()
                            ? ClassName.get(Type.Anything.PACKAGE, any.wellKnown())
                            : ClassName.OBJECT;
            case Type.Raw _ -> ClassName.get(InputStream.class);
            case Type.Upload _ -> ModuleClasses.UPLOAD;
            case Type.Download _ -> ModuleClasses.DOWNLOAD;
            case Type.Nothing _ -> TypeName.VOID;
        };
    }

    static TypeName scalar(Type.Scalar scalar) {
        if (scalar.isWrapped()) {
            return WrapperCode.type(scalar.wrappers().getLast());
        }
        if (scalar.kind() == ScalarKind.BYTES) {
            return ArrayTypeName.of(TypeName.BYTE);
        }
        var name = ClassName.bestGuess(scalar.kind().javaName());
        return scalar.primitive() ? name.unbox() : name;
    }

    private TypeName declared(Declaration declaration) {
        var name = className(declaration.javaName());
        var arguments =
                switch (declaration) {
                    case Declaration.RecordType record -> record.arguments();
                    case Declaration.ChoiceType choice -> choice.arguments();
                    case Declaration.EnumType _ -> List.<TypeUse>of();
                };
        return arguments.isEmpty()
                ? name
                : ParameterizedTypeName.get(
                        name, arguments.stream().map(this::boxed).toArray(TypeName[]::new));
    }

    private TypeName generic(Class<?> type, TypeUse argument) {
        return ParameterizedTypeName.get(ClassName.get(type), boxed(argument));
    }

    private TypeName optional(Type.OptionalOf optional) {
        return optional.holder() == Type.OptionalOf.Holder.OPTIONAL
                ? generic(Optional.class, optional.value())
                : Optionals.className(optional);
    }
}
