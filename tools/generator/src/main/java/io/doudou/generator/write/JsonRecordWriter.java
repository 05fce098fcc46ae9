package io.doudou.generator.write;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Service;

import java.util.List;
import java.util.Map;

import javax.lang.model.element.Modifier;

/**
 * Writes {@code PaymentJson}: the codecs of a {@code @JsonRecord}, and the methods that use them.
 */
final class JsonRecordWriter {

    private static final ClassName RECORD_JSON = ClassName.get("io.doudou.codec", "RecordJson");
    private static final ClassName PROBLEM = ClassName.get("io.doudou.fault", "Problem");
    private static final String INVALID =
            "\n\n@throws io.doudou.fault.Fault with the status 400 and all problems\n";

    private final Service service;
    private final CodecNames names;
    private final Parameter body;
    private final TypeName record;

    JsonRecordWriter(Service service, CodecNames names) {
        this.service = service;
        this.names = names;
        this.body = service.methods().getFirst().parameters().getFirst();
        this.record = new JavaTypes(service).of(body.use());
    }

    TypeSpec write() {
        var bytes = ArrayTypeName.of(TypeName.BYTE);
        var texts = ParameterizedTypeName.get(Map.class, String.class, String.class);
        var problems = ParameterizedTypeName.get(ClassName.get(List.class), PROBLEM);
        return new CodecsWriter(service, names)
                .write().toBuilder()
                        .addModifiers(Modifier.PUBLIC)
                        .addMethod(
                                method(
                                        "read",
                                        record,
                                        bytes,
                                        "json",
                                        "Reads JSON as the body of a request." + INVALID))
                        .addMethod(
                                method(
                                        "readTexts",
                                        record,
                                        texts,
                                        "texts",
                                        "Reads texts by name, as the fields of a form." + INVALID))
                        .addMethod(
                                method(
                                        "write",
                                        bytes,
                                        record,
                                        "value",
                                        "Writes JSON as the body of a response.\n"))
                        .addMethod(
                                method(
                                        "validate",
                                        problems,
                                        record,
                                        "value",
                                        "The problems that a request with this value would"
                                                + " have.\n"))
                        .build();
    }

    private MethodSpec method(
            String name, TypeName result, TypeName type, String parameter, String doc) {
        return MethodSpec.methodBuilder(name)
                .addJavadoc(doc)
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .addParameter(type, parameter)
                .returns(result)
                .addStatement(
                        "return new $T<>($S, $L).$L($L)",
                        RECORD_JSON,
                        body.name(),
                        names.codec(body.use()),
                        name,
                        parameter)
                .build();
    }
}
