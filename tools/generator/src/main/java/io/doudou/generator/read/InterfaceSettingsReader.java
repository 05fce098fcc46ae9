package io.doudou.generator.read;

import io.doudou.generator.model.InterfaceSettings;
import io.doudou.generator.model.Type;

import java.util.List;
import java.util.Optional;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/** Reads the interface-level annotations that apply to all methods. */
final class InterfaceSettingsReader {

    static final String ERRORS = "io.doudou.service.Errors";
    private static final String VERSION = "io.doudou.service.Version";
    private static final String PATH = "io.doudou.service.Path";
    private static final String REMOTE = "io.doudou.service.Remote";

    private final ReaderContext context;
    private final DeclarationReader declarations;

    InterfaceSettingsReader(ReaderContext context, DeclarationReader declarations) {
        this.context = context;
        this.declarations = declarations;
    }

    InterfaceSettings read(TypeElement service, Site site) {
        var status = Annotations.find(service, MethodReader.STATUS);
        if (status.isPresent() && (int) Annotations.value(status.get(), "value") != 0) {
            context.reportError(site, "a success status can only be set on a method");
        }
        var version =
                Annotations.find(service, VERSION)
                        .map(each ->
                                new InterfaceSettings.Version(
                                        (String) Annotations.value(each, "header"),
                                        (String) Annotations.value(each, "value")));
        return new InterfaceSettings(
                errors(service, site),
                version,
                context.elements().isDeprecated(service),
                isRemote(service),
                isRemote(service) && Annotations.has(service, "io.doudou.service.ExactNumbers"),
                new ApiMetadataReader(context.ledger()).of(service));
    }

    /** The path prefix of all methods; empty if there is none. */
    static String path(TypeElement service) {
        return withoutSlash(Annotations.text(service, PATH).orElse(""));
    }

    /** Whether the service is {@code @Remote}, so that only a client is generated. */
    static boolean isRemote(TypeElement service) {
        return Annotations.has(service, REMOTE);
    }

    static String withoutSlash(String path) {
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    private Optional<InterfaceSettings.ErrorType> errors(TypeElement service, Site site) {
        var errors = Annotations.find(service, ERRORS);
        if (errors.isEmpty()
                || !(Annotations.value(errors.get(), "value") instanceof DeclaredType type)) {
            return Optional.empty();
        }
        var element = (TypeElement) type.asElement();
        if (element.getKind() != ElementKind.RECORD || !hasFaultFactory(element)) {
            var name = element.getSimpleName();
            context.reportError(
                    site,
                    ("@Errors needs a record with the method public static %s of(Fault fault,"
                                    + " String path)")
                            .formatted(name));
            return Optional.empty();
        }
        Type.RecordRef body = declarations.record(element, List.of(), site);
        var mediaType = (String) Annotations.value(errors.get(), "type");
        return Optional.of(new InterfaceSettings.ErrorType(body, mediaType));
    }

    private static boolean hasFaultFactory(TypeElement record) {
        return ElementFilter.methodsIn(record.getEnclosedElements()).stream()
                .filter(method -> method.getSimpleName().contentEquals("of"))
                .filter(method -> method.getModifiers().contains(Modifier.STATIC))
                .map(ExecutableElement::getParameters)
                .filter(parameters -> parameters.size() == 2)
                .anyMatch(two -> hasType(two.get(0), "Fault") && hasType(two.get(1), "String"));
    }

    private static boolean hasType(Element parameter, String name) {
        var type = parameter.asType().toString();
        return type.endsWith("." + name) || type.equals(name);
    }
}
