package io.doudou.generator.read;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Hints;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.Wire;
import io.doudou.generator.model.XmlNames;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Reads the components of records: types, constraints, comments, and names on the wire. */
final class ComponentReader {

    static final String JSON_NAME = "io.doudou.service.JsonName";
    static final String XML_NAME = "io.doudou.service.XmlName";
    static final String OMIT_NULL = "io.doudou.service.OmitNull";
    private static final String OTHER_MEMBERS = "io.doudou.service.OtherMembers";

    private final ReaderContext context;
    private final TypeReader types;
    private final HintReader hints;
    private boolean isInStrictService;

    ComponentReader(ReaderContext context, DeclarationReader declarations, TypeReader types) {
        this.context = context;
        this.hints = new HintReader(context, declarations);
        this.types = types;
    }

    /** A service with {@code OmitNull} refuses all that its OpenAPI document does not allow. */
    void begin(TypeElement service) {
        isInStrictService = Annotations.has(service, OMIT_NULL);
    }

    /**
     * Reads the components in order.
     *
     * @param site the record's site, with its type arguments
     */
    List<Component> read(TypeElement record, Site site) {
        var doc = context.comment(record);
        var members =
                record.getRecordComponents().stream()
                        .filter(each -> !ForeignReader.isRemainder(each))
                        .filter(each -> !ForeignReader.isUnknownFields(each))
                        .toList();
        var taken = members.stream().map(this::wireName).collect(Collectors.toSet());
        var components = new ArrayList<Component>();
        for (var component : members) {
            var name = component.getSimpleName().toString();
            var here = context.sources().siteOf(field(record, component), record, site);
            var mirrors = annotationsOf(component);
            var onField = onlyOnField(field(record, component), mirrors);
            var declared = use(component, mirrors, onField, here);
            mirrors.addAll(onField);
            var use = withImplicitNull(declared, mirrors);
            var read = hints(component, use, here, mirrors);
            boolean omitsNull =
                    (Annotations.has(component, OMIT_NULL) || Annotations.has(record, OMIT_NULL))
                            && !ForeignReader.isNullIfSet(component);
            var named = xmlNames(component).map(read::inXml).orElse(read);
            var annotated = omitsNull ? named.with(omittedNulls()) : named;
            var wire = Annotations.wire(component);
            boolean isRequired =
                    isRequired(use, wire)
                            && !isImplicitlyNullable(mirrors)
                            && annotated.defaultValue().isEmpty()
                            && !annotated.isFlattened();
            applyRequired(component, mirrors, isRequired);
            components.add(
                    new Component(
                            name,
                            wireName(component),
                            otherNames(component, taken),
                            isRequired || ForeignReader.isRequiredInRequests(component),
                            use,
                            wire,
                            doc.parameter(name),
                            annotated,
                            here.origin()));
        }
        return components;
    }

    private Hints.Nulls omittedNulls() {
        return isInStrictService || !StricterRule.OMITTED_NULLS.binds(context.options().defaults())
                ? Hints.Nulls.REFUSED
                : Hints.Nulls.OMITTED;
    }

    /** The constraints whose targets allow only the field, or whose accessor is written out. */
    private static List<AnnotationMirror> onlyOnField(Element field, List<AnnotationMirror> known) {
        var others = Annotations.expandRepeated(known);
        return Annotations.expandRepeated(field.getAnnotationMirrors()).stream()
                .filter(each ->
                        Annotations.isConstraint(each) && !Annotations.contain(others, each))
                .toList();
    }

    private TypeUse use(
            Element component,
            List<AnnotationMirror> mirrors,
            List<AnnotationMirror> onField,
            Site site) {
        var all = Stream.concat(mirrors.stream(), onField.stream()).toList();
        context.ledger().applyConstraints(component, all);
        context.ledger().applyConstraints(component, Annotations.within(component));
        var use = types.read(component.asType(), mirrors, site);
        // Older projects compile with a constraint on the field that cannot be checked.
        return onField.isEmpty()
                ? use
                : context.under(
                        StricterRule.UNAPPLIED_ANNOTATIONS,
                        () -> types.read(component.asType(), all, site));
    }

    /** Jackson's and Swagger's annotations may repeat whether a component is required. */
    private void applyRequired(
            Element component, List<AnnotationMirror> mirrors, boolean isRequired) {
        for (var each : mirrors) {
            if (String.valueOf(isRequired).equals(Annotations.given(each).get("required"))) {
                context.ledger().applyAttribute(component, Annotations.name(each), "required");
            }
        }
    }

    private Hints hints(Element component, TypeUse use, Site site, List<AnnotationMirror> mirrors) {
        var annotated = hints.read(component, mirrors, use, site);
        if (!Annotations.has(component, OTHER_MEMBERS)) {
            return annotated;
        }
        if (use.nullable() || !(use.type() instanceof Type.MapOf map && map.hasStringKeys())) {
            context.reportError(site, "@OtherMembers is for a Map<String, ...> that is never null");
            return annotated;
        }
        return annotated.flattened();
    }

    /** As in Jackson, null is accepted everywhere unless a constraint requires a value. */
    private boolean isImplicitlyNullable(List<AnnotationMirror> mirrors) {
        return context.options().tolerant()
                && ConstraintUse.among(mirrors).stream().noneMatch(ConstraintUse::refusesNull);
    }

    private TypeUse withImplicitNull(TypeUse use, List<AnnotationMirror> mirrors) {
        boolean mayBeNull =
                switch (use.type()) {
                    case Type.Scalar scalar -> !scalar.primitive();
                    case Type.Reference _, Type.Anything _ -> true;
                    default -> false;
                };
        return mayBeNull && isImplicitlyNullable(mirrors)
                ? new TypeUse(use.type(), true, use.constraints())
                : use;
    }

    /** The field has the component's position, and every compiler knows its line number. */
    static Element field(TypeElement record, RecordComponentElement component) {
        return ElementFilter.fieldsIn(record.getEnclosedElements()).stream()
                .filter(field -> field.getSimpleName().equals(component.getSimpleName()))
                .<Element>map(field -> field)
                .findFirst()
                .orElse(component);
    }

    /** Whether the record has an explicit canonical constructor, which may reject values. */
    boolean hasOwnConstructor(TypeElement record) {
        var canonical = typeNames(record.getRecordComponents());
        return ElementFilter.constructorsIn(record.getEnclosedElements()).stream()
                .filter(each -> typeNames(each.getParameters()).equals(canonical))
                .anyMatch(each -> context.elements().getOrigin(each) == Elements.Origin.EXPLICIT);
    }

    private static List<String> typeNames(List<? extends Element> elements) {
        return elements.stream().map(each -> each.asType().toString()).toList();
    }

    /**
     * Depending on their targets, annotations end up on the component, its accessor or its type.
     */
    private static List<AnnotationMirror> annotationsOf(RecordComponentElement component) {
        var all = Annotations.ofUse(component, component.asType());
        if (component.getAccessor() != null) {
            all.addAll(component.getAccessor().getAnnotationMirrors());
        }
        return all;
    }

    private String wireName(RecordComponentElement component) {
        return wireName(context, component);
    }

    static String wireName(ReaderContext context, Element component) {
        var name = component.getSimpleName().toString();
        var derived =
                switch (context.options().names()) {
                    case CAMEL -> name;
                    case SNAKE -> Cases.toSnake(name);
                };
        return Annotations.text(component, JSON_NAME).orElse(derived);
    }

    private Optional<XmlNames> xmlNames(RecordComponentElement component) {
        return Annotations.find(component, XML_NAME).map(each -> xmlNames(component, each));
    }

    private XmlNames xmlNames(RecordComponentElement component, AnnotationMirror xml) {
        var name = (String) Annotations.value(xml, "value");
        return new XmlNames(
                name.isEmpty() ? wireName(component) : name,
                (String) Annotations.value(xml, "elements"),
                (boolean) Annotations.value(xml, "attribute"));
    }

    /**
     * The aliases (other case style, protobuf and XML name) that no component uses as its primary
     * name.
     */
    private List<String> otherNames(RecordComponentElement component, Set<String> taken) {
        var name = component.getSimpleName().toString();
        var inJson =
                Annotations.has(component, JSON_NAME)
                        ? Stream.<String>empty()
                        : Stream.of(name, Cases.toSnake(name));
        var inXml = xmlNames(component).map(XmlNames::name).stream();
        return Stream.of(inJson, Annotations.protoName(component).stream(), inXml)
                .flatMap(names -> names)
                .filter(other -> !taken.contains(other))
                .distinct()
                .toList();
    }

    /** Components from a {@code .proto} file may omit zero values in JSON, as in protobuf. */
    private boolean isRequired(TypeUse use, Wire wire) {
        boolean mayBeOmitted =
                (context.options().omitEmpty() || wire.isFromProto())
                        && !wire.isRequired()
                        && use.constraints().isEmpty()
                        && (hasEmptyValue(use.type())
                                || (wire.isFromProto() && hasZero(use.type())));
        return !use.nullable() && !mayBeOmitted && !(use.type() instanceof Type.ChangeOf);
    }

    /** Whether protobuf omits a value of this type that {@code doudou.omitEmpty} would write. */
    private static boolean hasZero(Type type) {
        return type instanceof Type.EnumRef || type.is(ScalarKind.BYTES);
    }

    /** Whether the type has a value that {@code doudou.omitEmpty} leaves out. */
    private static boolean hasEmptyValue(Type type) {
        return switch (type) {
            case Type.Scalar scalar ->
                    scalar.kind().isNumber()
                            || scalar.kind() == ScalarKind.BOOLEAN
                            || scalar.kind() == ScalarKind.STRING;
            case Type.Sequence _, Type.MapOf _ -> true;
            case Type.Reference _,
                    Type.OptionalOf _,
                    Type.ChangeOf _,
                    Type.Anything _,
                    Type.StreamOf _,
                    Type.Raw _,
                    Type.Upload _,
                    Type.Download _,
                    Type.Nothing _ ->
                    false;
        };
    }
}
