package io.doudou.generator.read;

import io.doudou.generator.model.Method;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;

import java.util.List;
import java.util.Set;

import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/** Reads one {@code @JsonRecord} and all types that it uses. An instance is single-use. */
public final class JsonRecordReader extends ModelReader {

    public static final String ANNOTATION = "io.doudou.service.JsonRecord";

    public JsonRecordReader(Elements elements, Options options, SourceFiles sources) {
        super(elements, options, sources);
    }

    /**
     * Reads the type as the body of the only method of a synthetic service. The result is valid
     * only if {@link #problems} is empty.
     */
    public Service read(TypeElement type) {
        var site = Site.of(type);
        if (!type.getTypeParameters().isEmpty() || type.getModifiers().contains(Modifier.PRIVATE)) {
            reading.reportError(
                    site, "a @JsonRecord is neither generic nor private: write one that is not");
            return contract(type, "", List.of(), Set.of());
        }
        var use = declarations.types().read(type.asType(), List.of(), site);
        if (!(use.type() instanceof Type.RecordRef || use.type() instanceof Type.ChoiceRef)) {
            reading.reportError(
                    site,
                    "@JsonRecord is for a record that is an object in JSON, or a sealed interface"
                            + " of them: remove it");
        }
        var name = Cases.toLowerCamel(Cases.toSnake(type.getSimpleName().toString()));
        var body = Parameter.body(name, use, site.origin());
        return contract(
                type, "", List.of(Method.taking(body, name, "", false, site.origin())), Set.of());
    }

    @Override
    void audit(AnnotationAudit audit) {
        audit.ofReachedTypes();
    }
}
