package io.doudou.generator.write;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.doudou.codec.binary.AnyType;
import io.doudou.generator.model.Topics;

import javax.lang.model.element.Modifier;

/** Writes {@code DetailsTypes}: an {@link AnyType} for each {@code @Packed} method. */
final class AnyTypesWriter {

    private AnyTypesWriter() {}

    static TypeSpec write(Topics packed, CodecNames names) {
        var types = new JavaTypes(packed.contract());
        var all =
                TypeSpec.classBuilder(types.generated("Types"))
                        .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                        .addJavadoc(
                                "Packs and unpacks the messages of {@link $T}.\n",
                                JavaTypes.className(packed.contract().javaName()));
        packed.list().forEach(each -> all.addField(constant(each, types, names)));
        return all.addMethod(MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).build())
                .build();
    }

    private static FieldSpec constant(Topics.Topic message, JavaTypes types, CodecNames names) {
        var use = message.event().use();
        return FieldSpec.builder(
                        ParameterizedTypeName.get(ClassName.get(AnyType.class), types.of(use)),
                        CodecNames.upper(message.method().name()),
                        Modifier.PUBLIC,
                        Modifier.STATIC,
                        Modifier.FINAL)
                .initializer(
                        "new $1T<>($2S, $3T.shapes().topic($2S).orElseThrow(), $4L)",
                        AnyType.class,
                        message.name(),
                        types.generated("Shapes"),
                        names.codec(use))
                .build();
    }
}
