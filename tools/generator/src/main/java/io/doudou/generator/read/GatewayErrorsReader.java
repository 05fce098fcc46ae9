package io.doudou.generator.read;

import io.doudou.generator.model.Options;
import io.doudou.generator.model.Service;

import java.util.List;
import java.util.Set;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/** Reads the {@code @Errors} of the class that opens a gateway. An instance is single-use. */
public final class GatewayErrorsReader extends ModelReader {

    public static final String ANNOTATION = InterfaceSettingsReader.ERRORS;

    private static final String GATEWAY = "io.doudou.gateway.Gateway";

    public GatewayErrorsReader(Elements elements, Options options, SourceFiles sources) {
        super(elements, options, sources);
    }

    /** In other modules, a class may only repeat the annotation of its service. */
    public static boolean appliesTo(TypeElement type, Elements elements) {
        return type.getKind() == ElementKind.CLASS
                && type.getNestingKind() == NestingKind.TOP_LEVEL
                && Annotations.has(type, ANNOTATION)
                && !Annotations.has(type, ServiceReader.SERVICE)
                && elements.getTypeElement(GATEWAY) != null;
    }

    /**
     * Reads the class as a service without methods. The result is valid only if {@link #problems}
     * is empty.
     */
    public Service read(TypeElement type) {
        var site = Site.of(type);
        var settings = new InterfaceSettingsReader(reading, declarations).read(type, site);
        return new Service(
                JavaNames.of(type),
                "",
                "",
                List.of(),
                declarations.all(),
                Set.of(),
                precompiled.read(),
                reading.options(),
                settings,
                site.origin());
    }

    @Override
    void audit(AnnotationAudit audit) {
        audit.ofReachedTypes();
    }
}
