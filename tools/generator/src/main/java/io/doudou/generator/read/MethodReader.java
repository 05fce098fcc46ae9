package io.doudou.generator.read;

import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.MethodSettings;
import io.doudou.generator.model.Success;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Verb;
import io.doudou.release.StricterRule;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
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
    private static final Pattern SYNTHETIC_NAME = Pattern.compile("arg\\d+");

    private final ReaderContext context;
    private final TypeReader types;
    private final ParameterReader parameters;
    private final AccessRuleReader accessRules;

    MethodReader(ReaderContext context, DeclarationReader declarations) {
        this.context = context;
        this.types = declarations.types();
        this.parameters = new ParameterReader(context, declarations);
        this.accessRules = new AccessRuleReader(context);
    }

    /**
     * Reads a method.
     *
     * @param here the method's site, with the type arguments of its interface
     */
    Method read(ExecutableElement method, TypeElement service, Site here) {
        checkSignature(method, here);
        checkParameterNames(method, here);
        refuseTopic(method, here);
        var route = route(method, service, here);
        var doc = context.comment(method);
        var form = Envelope.of(method.getReturnType());
        var result = result(method, form, here);
        // They are documented, and have a warning of their own.
        context.ledger().applyConstraints(method, Annotations.within(method));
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
                accessRules.read(method, service, here),
                Annotations.has(method, PACKAGE + "Idempotent"),
                Annotations.has(method, PACKAGE + "Once"),
                isDeprecated(method, service),
                settings(method, service, here),
                here.origin());
    }

    private TypeUse result(ExecutableElement method, Success.Form form, Site here) {
        if (form == Success.Form.PLAIN) {
            return types.read(method.getReturnType(), Annotations.ofMethod(method), here);
        }
        var value = Envelope.value(method.getReturnType());
        if (value.isEmpty()) {
            context.reportError(here, "add the type argument, as in Created<Book> or Reply<Void>");
            return TypeUse.of(new Type.Nothing());
        }
        return Envelope.isVoid(value.get())
                ? TypeUse.of(new Type.Nothing())
                : types.read(value.get(), List.copyOf(value.get().getAnnotationMirrors()), here);
    }

    private boolean isDeprecated(ExecutableElement method, TypeElement service) {
        return context.elements().isDeprecated(method)
                || context.elements().isDeprecated(service)
                || !sunset(method, service).isEmpty();
    }

    private MethodSettings settings(ExecutableElement method, TypeElement service, Site here) {
        var types = texts(method, CONTENT);
        var since = since(method).or(() -> since(service)).filter(MethodReader::isDate).orElse("");
        var sunset = sunset(method, service);
        if (!sunset.isEmpty() && !isDate(sunset)) {
            context.reportError(here, "@Sunset needs a date such as 2027-06-30");
        }
        var metadata = new ApiMetadataReader(context.ledger());
        boolean isAlsoXml =
                types.size() == 2
                        && types.getFirst().equals("application/json")
                        && types.get(1).endsWith("xml");
        return new MethodSettings(
                isAlsoXml ? "" : String.join(", ", types),
                Annotations.text(method, PACKAGE + "ResultOnWire").orElse(""),
                isAlsoXml ? types.get(1) : "",
                Annotations.has(method, PACKAGE + "Multipart"),
                since,
                sunset,
                metadata.tags(method),
                metadata.security(method),
                Annotations.text(method, SERVER).orElse(""),
                invalidStatus(method, service),
                RemoteSettingsReader.read(method),
                PublicMethods.isPublic(method, service),
                toolName(method),
                rpcName(method, here),
                texts(method, PACKAGE + "HttpRules"));
    }

    private static List<String> texts(Element method, String annotation) {
        return Annotations.find(method, annotation)
                .map(each -> Annotations.texts(each, "value"))
                .orElse(List.of());
    }

    private String rpcName(ExecutableElement method, Site here) {
        var name = Annotations.text(method, PACKAGE + "RpcName");
        if (name.isPresent() && !name.get().matches("[\\w.]*\\w/\\w+")) {
            context.reportError(here, "@RpcName needs a name such as hotel.v1.Rooms/import");
        }
        return name.orElse("");
    }

    private String toolName(ExecutableElement method) {
        return Annotations.text(method, PACKAGE + "Tool")
                .map(name -> name.isEmpty() ? method.getSimpleName().toString() : name)
                .orElse("");
    }

    private Optional<String> since(Element element) {
        return Annotations.find(element, "java.lang.Deprecated")
                .map(each -> (String) Annotations.value(each, "since"));
    }

    private String sunset(ExecutableElement method, TypeElement service) {
        return Annotations.text(method, PACKAGE + "Sunset")
                .or(() -> Annotations.text(service, PACKAGE + "Sunset"))
                .orElse("");
    }

    /** {@code @Deprecated(since)} may hold a version instead of a date. */
    private static boolean isDate(String text) {
        try {
            LocalDate.parse(text);
            return true;
        } catch (DateTimeParseException none) {
            return false;
        }
    }

    /** Reads an attribute of {@code @Status}; 0 if absent. */
    private int status(Element element, String member) {
        return Annotations.find(element, STATUS)
                .map(status -> (int) Annotations.value(status, member))
                .orElse(0);
    }

    private int invalidStatus(ExecutableElement method, TypeElement service) {
        return Stream.of(method, service)
                .map(each -> status(each, "invalid"))
                .filter(status -> status != 0)
                .findFirst()
                .orElse(MethodSettings.DEFAULT_INVALID_STATUS);
    }

    private void checkSignature(ExecutableElement method, Site here) {
        if (!method.getTypeParameters().isEmpty()) {
            context.reportError(here, "a route must not have type parameters: use concrete types");
        }
        if (method.isVarArgs()) {
            var last = method.getParameters().getLast();
            var type = JavaNames.simple(last.asType()).replaceAll("\\[]$|\\.\\.\\.$", "");
            context.reportError(
                    here.part(last),
                    "a client cannot pass " + type + "...: write List<" + type + ">");
        }
    }

    private void refuseTopic(ExecutableElement method, Site here) {
        if (Annotations.has(method, TopicsReader.TOPIC)) {
            context.reportError(
                    here, "a service cannot have topics: move it to an interface without @Service");
        }
    }

    private void checkParameterNames(ExecutableElement method, Site here) {
        var names = context.sources().parameterNames(method).stream();
        if (!here.isInSource() && names.anyMatch(SYNTHETIC_NAME.asMatchPredicate())) {
            var reason = "its class file has no parameter names";
            context.reportError(here, reason + ": compile it with -parameters");
        }
    }

    /** The route from an annotation, or else from the method name. */
    private RouteName route(ExecutableElement method, TypeElement service, Site here) {
        var name = method.getSimpleName().toString();
        var derived =
                RouteName.of(service.getSimpleName().toString(), name, context.options().paths());
        var explicit = new ArrayList<RouteName>();
        for (var verb : Verb.values()) {
            Annotations.text(method, PACKAGE + verb.annotation())
                    .map(path -> new RouteName(verb, derived.name(), path))
                    .ifPresent(explicit::add);
        }
        if (explicit.size() > 1) {
            context.reportError(here, "a method can have only one route: keep one of its verbs");
        }
        var found = explicit.isEmpty() ? derived : explicit.getFirst();
        var path = pathPrefix(method, service, here) + found.path();
        if (path.contains("*") && !InterfaceSettingsReader.isRemote(service)) {
            context.report(
                    StricterRule.UNAPPLIED_ANNOTATIONS,
                    here,
                    "a * in a path matches only itself: write a variable such as {id}");
        }
        return new RouteName(found.verb(), found.name(), path);
    }

    /** The path prefix. */
    private String pathPrefix(ExecutableElement method, TypeElement service, Site here) {
        var server = Annotations.find(method, SERVER);
        if (server.isPresent() && !InterfaceSettingsReader.isRemote(service)) {
            context.reportError(here, "only a service with @Remote has methods with @Server");
        }
        if (Annotations.text(method, SERVER).orElse("").equalsIgnoreCase("login")) {
            context.reportError(
                    here, "\"login\" is reserved for the login setting: rename the @Server");
        }
        return server.map(each -> (String) Annotations.value(each, "path"))
                .filter(path -> !path.isEmpty())
                .map(InterfaceSettingsReader::withoutSlash)
                .orElse(InterfaceSettingsReader.path(service));
    }

    private static List<JavaName> thrown(ExecutableElement method) {
        return method.getThrownTypes().stream()
                .filter(DeclaredType.class::isInstance)
                .map(type -> JavaNames.of((TypeElement) ((DeclaredType) type).asElement()))
                .toList();
    }
}
