package io.doudou.generator.read;

import io.doudou.generator.model.Precompiled;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/** Collects the {@link Precompiled} signatures among those that generated code calls. */
final class PrecompiledReader {

    private final ReaderContext context;
    private final Set<Precompiled.Constructor> records = new LinkedHashSet<>();
    private final List<Precompiled.Inherited> methods = new ArrayList<>();

    PrecompiledReader(ReaderContext context) {
        this.context = context;
    }

    void addType(TypeElement type) {
        var components = names(type.getRecordComponents());
        if (components.size() > 1 && !context.sources().contain(type)) {
            records.add(new Precompiled.Constructor(JavaNames.of(type), components));
        }
    }

    void addMethod(ExecutableElement method, TypeElement owner, TypeElement service) {
        var parameters = context.sources().parameterNames(method);
        if (parameters.size() > 1 && !owner.equals(service) && !context.sources().contain(owner)) {
            methods.add(new Precompiled.Inherited(method.getSimpleName().toString(), parameters));
        }
    }

    /** Those that were added, and those of all serialized records. */
    Precompiled read() {
        context.ledger().reached().forEach(each -> addType(each.type()));
        return new Precompiled(List.copyOf(records), methods);
    }

    private static List<String> names(List<? extends Element> elements) {
        return elements.stream().map(each -> each.getSimpleName().toString()).toList();
    }
}
