package io.doudou.generator.read;

import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Notes;
import io.doudou.generator.model.Success;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Verb;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/** Reads one method of a service interface and decides its verb and path. */
final class MethodReader {

    private static final String PACKAGE = "io.doudou.service.";

    static final String CONTENT = PACKAGE + "Content";

    static final String STATUS = PACKAGE + "Status";

    private static final String SERVER = PACKAGE + "Server";

    /** The placeholder names of parameters whose real names are missing from a class file. */
    private static final Pattern LOST_NAME = Pattern.compile("arg\\d+");

    private final Reading reading;
    private final TypeReader types;
    private final ParameterReader parameters;
    private final CallersReader callers;

    MethodReader(Reading reading, DeclarationReader declarations) {
        this.reading = reading;
        this.types = declarations.types();
        this.parameters = new ParameterReader(reading, declarations);
        this.callers = new CallersReader(reading);
    }

    /**
     * Reads a method.
     *
     * @param here the method's site, with the type arguments of its interface
     */
    Method read(ExecutableElement method, TypeElement service, Site here) {
        refuseWhatHasNoForm(method, here);
        refuseLostNames(method, here);
        refuseTopic(method, here);
        var route = route(method, service, here);
        var doc = reading.comment(method);
        var form = Envelope.of(method.getReturnType());
        var result = result(method, form, here);
        return new Method(
                method.getSimpleName().toString(),
                route.name(),
                route.verb(),
                route.path(),
                doc.text(),
                parameters.read(method, route.verb(), route.path(), doc, here),
                result,
                new Success(form, status(method, "value")),
                doc.result(),
                doc.faults(),
                thrown(method),
                callers.read(method, service, here),
                route.verb().isIdempotent()
                        || reading.annotations().has(method, PACKAGE + "Idempotent"),
                isDeprecated(method, service),
                notes(method, service, here),
                here.origin());
    }

    private TypeUse result(ExecutableElement method, Success.Form form, Site here) {
        if (form == Success.Form.PLAIN) {
            return types.read(method.getReturnType(), Annotations.ofMethod(method), here);
        }
        var value = Envelope.value(method.getReturnType());
        if (value.isEmpty()) {
            reading.refuse(here, "add the type argument, as in Created<Book> or Reply<Void>");
            return TypeUse.of(new Type.Nothing());
        }
        return Envelope.isNothing(value.get())
                ? TypeUse.of(new Type.Nothing())
                : types.read(value.get(), List.copyOf(value.get().getAnnotationMirrors()), here);
    }

    private boolean isDeprecated(ExecutableElement method, TypeElement service) {
        return reading.elements().isDeprecated(method)
                || reading.elements().isDeprecated(service)
                || !sunset(method, service).isEmpty();
    }

    private Notes notes(ExecutableElement method, TypeElement service, Site here) {
        var annotations = reading.annotations();
        var types =
                annotations
                        .find(method, CONTENT)
                        .map(each -> Annotations.texts(annotations.value(each, "value")))
                        .orElse(List.of());
        var since = since(method).or(() -> since(service)).filter(MethodReader::isDay).orElse("");
        var sunset = sunset(method, service);
        if (!sunset.isEmpty() && !isDay(sunset)) {
            reading.refuse(here, "@Sunset needs a date such as 2027-06-30");
        }
        var description = new DescriptionReader(annotations);
        boolean isAlsoXml =
                types.size() == 2
                        && types.getFirst().equals("application/json")
                        && types.get(1).endsWith("xml");
        return new Notes(
                isAlsoXml ? "" : String.join(", ", types),
                isAlsoXml ? types.get(1) : "",
                annotations.has(method, PACKAGE + "Multipart"),
                since,
                sunset,
                description.tags(method),
                description.security(method),
                annotations.text(method, SERVER).orElse(""),
                invalidStatus(method, service));
    }

    private Optional<String> since(Element element) {
        return reading.annotations()
                .find(element, "java.lang.Deprecated")
                .map(each -> (String) reading.annotations().value(each, "since"));
    }

    private String sunset(ExecutableElement method, TypeElement service) {
        return reading.annotations()
                .text(method, PACKAGE + "Sunset")
                .or(() -> reading.annotations().text(service, PACKAGE + "Sunset"))
                .orElse("");
    }

    /** {@code @Deprecated(since)} may hold a version instead of a date. */
    private static boolean isDay(String text) {
        try {
            LocalDate.parse(text);
            return true;
        } catch (DateTimeParseException none) {
            return false;
        }
    }

    /** Reads an attribute of {@code @Status}; 0 if absent. */
    private int status(Element element, String member) {
        return reading.annotations()
                .find(element, STATUS)
                .map(status -> (int) reading.annotations().value(status, member))
                .orElse(0);
    }

    private int invalidStatus(ExecutableElement method, TypeElement service) {
        return Stream.of(method, service)
                .map(each -> status(each, "invalid"))
                .filter(status -> status != 0)
                .findFirst()
                .orElse(Notes.INVALID);
    }

    private void refuseWhatHasNoForm(ExecutableElement method, Site here) {
        if (!method.getTypeParameters().isEmpty()) {
            reading.refuse(here, "a route has no type parameters: write the types themselves");
        }
        if (method.isVarArgs()) {
            var last = method.getParameters().getLast();
            var type = JavaNames.simple(last.asType()).replaceAll("\\[]$|\\.\\.\\.$", "");
            reading.refuse(
                    here.part(last),
                    "a client cannot pass " + type + "...: write List<" + type + ">");
        }
    }

    private void refuseTopic(ExecutableElement method, Site here) {
        if (reading.annotations().has(method, TopicsReader.TOPIC)) {
            reading.refuse(
                    here, "a service cannot have topics: move it to an interface without @Service");
        }
    }

    private void refuseLostNames(ExecutableElement method, Site here) {
        boolean areLost =
                !here.isInSource()
                        && method.getParameters().stream()
                                .anyMatch(
                                        each -> LOST_NAME.matcher(each.getSimpleName()).matches());
        if (areLost) {
            var lost = "its class file keeps no names of parameters";
            reading.refuse(here, lost + ": compile it with -parameters");
        }
    }

    /** The route from an annotation, or else from the method name. */
    private RouteName route(ExecutableElement method, TypeElement service, Site here) {
        var name = method.getSimpleName().toString();
        var derived =
                RouteName.of(service.getSimpleName().toString(), name, reading.options().paths());
        var explicit = new ArrayList<RouteName>();
        for (var verb : Verb.values()) {
            reading.annotations()
                    .text(method, PACKAGE + annotation(verb))
                    .map(path -> new RouteName(verb, derived.name(), path))
                    .ifPresent(explicit::add);
        }
        if (explicit.size() > 1) {
            reading.refuse(here, "a method has one route: keep one of its verbs");
        }
        var found = explicit.isEmpty() ? derived : explicit.getFirst();
        return new RouteName(
                found.verb(), found.name(), before(method, service, here) + found.path());
    }

    /** The path prefix. */
    private String before(ExecutableElement method, TypeElement service, Site here) {
        var annotations = reading.annotations();
        var server = annotations.find(method, SERVER);
        if (server.isPresent() && !ProfileReader.isRemote(annotations, service)) {
            reading.refuse(here, "only a service with @Remote has methods with @Server");
        }
        if (annotations.text(method, SERVER).orElse("").equalsIgnoreCase("login")) {
            reading.refuse(here, "\"login\" is reserved for the login setting: rename the @Server");
        }
        return server.map(each -> (String) annotations.value(each, "path"))
                .filter(path -> !path.isEmpty())
                .map(ProfileReader::withoutSlash)
                .orElse(ProfileReader.path(annotations, service));
    }

    private static String annotation(Verb verb) {
        return Cases.toCamel(verb.name().toLowerCase(Locale.ROOT));
    }

    private static List<JavaName> thrown(ExecutableElement method) {
        return method.getThrownTypes().stream()
                .filter(DeclaredType.class::isInstance)
                .map(type -> JavaNames.of((TypeElement) ((DeclaredType) type).asElement()))
                .toList();
    }
}
