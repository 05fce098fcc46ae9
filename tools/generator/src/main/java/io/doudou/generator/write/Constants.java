package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.TypeName;

import io.doudou.generator.model.UniqueNames;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import javax.lang.model.element.Modifier;

/** Collects the constants of one generated class, so that each value is declared once. */
final class Constants {

    private final Map<String, FieldSpec> fields = new LinkedHashMap<>();
    private final Set<String> taken;

    /** Creates an empty collection that avoids these names. */
    Constants(Set<String> taken) {
        this.taken = new HashSet<>(taken);
    }

    /** The constant of that value; a name that is taken gets a number. */
    CodeBlock of(String name, TypeName type, CodeBlock value) {
        var field = fields.computeIfAbsent(value.toString(), _ -> field(type, unique(name), value));
        return CodeBlock.of("$L", field.name());
    }

    static FieldSpec field(TypeName type, String name, CodeBlock value) {
        return FieldSpec.builder(type, name, Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                .initializer(value)
                .build();
    }

    List<FieldSpec> fields() {
        return List.copyOf(fields.values());
    }

    private String unique(String name) {
        return UniqueNames.of(name, "_", taken::add);
    }
}
