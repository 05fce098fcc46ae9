package io.doudou.generator.write;

import com.palantir.javapoet.CodeBlock;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Member;
import io.doudou.contract.RequestValues;
import io.doudou.contract.Section;
import io.doudou.generator.model.Method;

import java.util.Optional;

/** Writes the part of a client's call that names the values which older nodes lack. */
record AddedValuesCode(Optional<Section> contract) {

    CodeBlock of(Method method) {
        return contract.stream()
                .flatMap(section ->
                        section.operations().stream()
                                .filter(each -> each.name().equals(method.name()))
                                .map(each -> of(section, each)))
                .collect(CodeBlock.joining(""));
    }

    private static CodeBlock of(Section section, Block method) {
        var values = RequestValues.of(section, method);
        return values.added().stream()
                .map(each -> of(each, values.count(RequestValues.nameOf(each))))
                .collect(CodeBlock.joining(""));
    }

    /** An old node does what it did before, which only a default of zero is taken to describe. */
    private static CodeBlock of(Member value, int count) {
        var name = RequestValues.nameOf(value);
        if (value.isBody()) {
            return CodeBlock.of(".addedBody($S, $L)", name, count);
        }
        return value.hasNonZeroDefault()
                ? CodeBlock.of(".needs($S, $L)", name, count)
                : CodeBlock.of(".added($S, $L$L)", name, count, unset(value));
    }

    /** A {@code Change} is set whenever it is sent, also to null. */
    private static CodeBlock unset(Member value) {
        if (value.type().startsWith("change<")) {
            return CodeBlock.of("");
        }
        return CodeBlock.of(
                ", $S", value.has(Attribute.DEFAULT) ? value.get(Attribute.DEFAULT) : "null");
    }
}
