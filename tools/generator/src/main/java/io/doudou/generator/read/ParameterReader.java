package io.doudou.generator.read;

import io.doudou.generator.model.Hints;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Verb;
import io.doudou.generator.model.Wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;

/**
 * Binds the parameters of a method to their locations in the request.
 *
 * <p>An annotation or a path variable of the same name takes precedence. Otherwise the type
 * decides: files are multipart parts, structured values are the JSON body (a record is flattened
 * into the query if the HTTP method has no body), and scalars and lists of scalars go into the
 * query, or into the form if the HTTP method allows a body and there is no JSON body.
 */
final class ParameterReader {

    private static final String HEADER = "io.doudou.service.Header";
    private static final String COOKIE = "io.doudou.service.Cookie";
    private static final String QUERY = "io.doudou.service.Query";
    private static final String BODY = "io.doudou.service.Body";
    private static final String SEPARATOR = "io.doudou.service.Separator";
    private static final String DEEP_OBJECT = "io.doudou.service.DeepObject";
    private static final Pattern VARIABLE = Pattern.compile("\\{([^{}/]*)}");

    private final AnnotationLedger ledger;
    private final SourceFiles sources;
    private final DeclarationReader declarations;
    private final QueryRecord queryRecord;
    private final HintReader hints;

    ParameterReader(ReaderContext context, DeclarationReader declarations) {
        this.ledger = context.ledger();
        this.sources = context.sources();
        this.declarations = declarations;
        this.hints = new HintReader(context, declarations);
        this.queryRecord = new QueryRecord(declarations, context.problems());
    }

    /** Reads the parameters in order. Invalid locations are left for the checks to report. */
    List<Parameter> read(
            ExecutableElement method, Verb verb, String path, DocComment doc, Site site) {
        var variables =
                VARIABLE.matcher(path)
                        .results()
                        .map(each -> each.group(1))
                        .collect(Collectors.toSet());
        var names = sources.parameterNames(method);
        var drafts = new ArrayList<Draft>();
        for (var each : method.getParameters()) {
            drafts.add(draft(each, names.get(drafts.size()), verb, variables, site.part(each)));
        }
        boolean hasBody =
                drafts.stream()
                        .anyMatch(draft ->
                                draft.place() == Place.BODY || draft.place() == Place.CONTENT);
        return drafts.stream().map(draft -> parameter(draft, hasBody, doc)).toList();
    }

    private Draft draft(
            VariableElement element, String name, Verb verb, Set<String> variables, Site site) {
        var mirrors = Annotations.ofUse(element, element.asType());
        var use = declarations.types().read(element.asType(), mirrors, site);
        ledger.applyConstraints(element, Annotations.within(element));
        var read = hints(element, mirrors, use, site);
        var hinted = Annotations.text(element, SEPARATOR).map(read::separatedBy).orElse(read);
        var content = Annotations.find(element, MethodReader.CONTENT);
        if (content.isPresent()) {
            var types = Annotations.texts(content.get(), "value");
            var raw = new Hints(Optional.empty(), Optional.empty(), types);
            return new Draft(name, Place.CONTENT, name, use, Wire.NONE, raw, site);
        }
        var body = Annotations.find(element, BODY);
        if (body.isPresent()) {
            var types = new ArrayList<String>();
            types.add((String) Annotations.value(body.get(), "value"));
            types.addAll(Annotations.texts(body.get(), "also"));
            var json = hinted.ofBody(types);
            return new Draft(name, Place.BODY, name, use, Annotations.wire(element), json, site);
        }
        var header = Annotations.text(element, HEADER);
        var cookie = Annotations.text(element, COOKIE);
        if (header.isPresent()) {
            return new Draft(name, Place.HEADER, header.get(), use, Wire.NONE, hinted, site);
        }
        if (cookie.isPresent()) {
            var cookieName = cookie.get().isEmpty() ? name : cookie.get();
            return new Draft(name, Place.COOKIE, cookieName, use, Wire.NONE, hinted, site);
        }
        var query = Annotations.text(element, QUERY);
        boolean isDeep = needsCodec(element, use);
        var place =
                query.isPresent() || (isDeep && !verb.hasBody())
                        ? Place.QUERY
                        : isDeep ? Place.FORM : place(name, verb, variables, use);
        var wireName =
                query.filter(text -> !text.isEmpty())
                        .or(() -> Annotations.text(element, ComponentReader.JSON_NAME))
                        .orElse(name);
        return new Draft(
                name,
                place,
                wireName,
                use,
                Annotations.wire(element),
                isDeep ? hinted.flattened() : hinted,
                site);
    }

    /** Whether a query parameter or form field is written by way of its JSON. */
    private boolean needsCodec(VariableElement element, TypeUse use) {
        boolean isJsonPart =
                Annotations.has(element, RemoteSettingsReader.PART)
                        && !isFile(use)
                        && !use.value().type().isPlain(ScalarKind.STRING);
        return isJsonPart
                || Annotations.has(element, DEEP_OBJECT)
                || Annotations.has(element, RemoteSettingsReader.OTHER_MEMBERS);
    }

    private Hints hints(
            VariableElement element, List<AnnotationMirror> mirrors, TypeUse use, Site site) {
        var read = hints.read(element, mirrors, use, site);
        var method = element.getEnclosingElement();
        var service = method == null ? null : method.getEnclosingElement();
        return service != null && Annotations.has(service, ComponentReader.OMIT_NULL)
                ? read.with(Hints.Nulls.REFUSED)
                : read;
    }

    private static Place place(String name, Verb verb, Set<String> variables, TypeUse use) {
        if (variables.contains(name)) {
            return Place.PATH;
        }
        if (isFile(use)) {
            return Place.FILE;
        }
        if (isFlat(use)) {
            return verb.hasBody() ? Place.FORM : Place.QUERY;
        }
        boolean isRecord = use.value().type() instanceof Type.RecordRef;
        return isRecord && !verb.hasBody() ? Place.QUERY : Place.BODY;
    }

    private static boolean isFile(TypeUse use) {
        return use.value().type() instanceof Type.Upload
                || use.element().map(TypeUse::type).orElse(use.type()) instanceof Type.Upload;
    }

    /** Whether the type is a scalar or a collection of scalars. */
    static boolean isFlat(TypeUse use) {
        return use.value().type().isScalar()
                || use.element()
                        .filter(element -> element.type().isScalar() && !element.nullable())
                        .isPresent();
    }

    private Parameter parameter(Draft draft, boolean hasBody, DocComment doc) {
        // A request cannot have both a JSON body and a form.
        var place = draft.place() == Place.FORM && hasBody ? Place.QUERY : draft.place();
        boolean isRecord =
                place == Place.QUERY && !isFlat(draft.use()) && !draft.hints().isFlattened();
        return new Parameter(
                draft.name(),
                place,
                draft.wireName(),
                (place == Place.BODY ? !draft.use().nullable() : isRequired(draft.use()))
                        && draft.hints().defaultValue().isEmpty(),
                draft.use(),
                draft.wire(),
                doc.parameter(draft.name()),
                isRecord ? queryRecord.components(draft.use(), draft.site()) : List.of(),
                draft.hints(),
                draft.site().origin());
    }

    /** An absent list of scalars or files is empty, which only a constraint can reject. */
    static boolean isRequired(TypeUse use) {
        return !use.nullable()
                && (use.element().isEmpty()
                        || use.constraints().stream()
                                .flatMap(each -> each.limit().parts().stream())
                                .anyMatch(each ->
                                        each instanceof Limit.Length length && length.min() > 0));
    }

    /** A parameter whose location still depends on whether another parameter is the body. */
    private record Draft(
            String name,
            Place place,
            String wireName,
            TypeUse use,
            Wire wire,
            Hints hints,
            Site site) {}
}
