package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.WildcardTypeName;

import io.doudou.generator.model.Service;
import io.doudou.generator.model.TypeUse;

import java.util.Optional;

import javax.lang.model.element.Modifier;

/** Writes the code for a service's custom error format, shared by server and client. */
final class ErrorFormCode {

    private ErrorFormCode() {}

    /** The method that {@code Gateway.on} looks for. */
    static MethodSpec method(Service service, CodecNames names) {
        var any = WildcardTypeName.subtypeOf(Object.class);
        return MethodSpec.methodBuilder("errorForm")
                .addModifiers(Modifier.STATIC)
                .returns(ParameterizedTypeName.get(ModuleClasses.ERROR_FORM, any))
                .addStatement("return $L", form(service, names).orElseThrow())
                .build();
    }

    /** The error format; empty for RFC 9457 problem documents. */
    static Optional<CodeBlock> form(Service service, CodecNames names) {
        return service.settings()
                .errors()
                .map(errors ->
                        CodeBlock.of(
                                "$T.of($S, $L, $T::of)",
                                ModuleClasses.ERROR_FORM,
                                errors.mediaType(),
                                names.responseCodec(TypeUse.of(errors.type())),
                                JavaTypes.className(
                                        service.declaration(errors.type()).javaName())));
    }
}
