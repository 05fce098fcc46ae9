package io.doudou.generator.read;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;
import io.doudou.generator.model.UniqueNames;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;

/**
 * Reads the records, enums and sealed interfaces that a service uses, each once, and generic ones
 * once for each set of type arguments. A type gets its name before its components are read, so it
 * may contain itself.
 */
final class DeclarationReader {

    /** The longest name. A longer one belongs to a generic type that grows with each recursion. */
    private static final int NAME_MAX = 240;

    /** The default name of the JSON field that identifies the record of a sealed interface. */
    private static final String DISCRIMINATOR = "type";

    private static final String NO_OTHER_MEMBERS = "io.doudou.service.NoOtherMembers";
    private static final String ANY_OF = "io.doudou.service.AnyOf";
    private static final String IF_UNKNOWN = "io.doudou.service.IfUnknown";

    private final ReaderContext context;
    private final TypeReader types;
    private final ComponentReader components;
    private final InvariantReader invariants;
    private final ForeignReader foreign;
    private final Converters converters;
    private final WrapperReader wrappers;
    private final Map<Instance, String> names = new HashMap<>();
    private final Set<String> taken = new HashSet<>();
    private final Map<String, Declaration> declarations = new TreeMap<>();

    DeclarationReader(ReaderContext context) {
        this.context = context;
        this.types = new TypeReader(context, this);
        this.components = new ComponentReader(context, this, types);
        this.invariants = new InvariantReader(context, types);
        this.foreign = new ForeignReader(context);
        this.converters = new Converters(context);
        this.wrappers = new WrapperReader(context, types, components, converters);
    }

    ComponentReader components() {
        return components;
    }

    Converters converters() {
        return converters;
    }

    WrapperReader wrappers() {
        return wrappers;
    }

    TypeReader types() {
        return types;
    }

    /** All declarations, sorted by name. */
    List<Declaration> all() {
        return List.copyOf(declarations.values());
    }

    /** The components of a record; empty if the type was rejected. */
    List<Component> components(Type.RecordRef reference) {
        return declarations.get(reference.name()) instanceof Declaration.RecordType record
                ? record.components()
                : List.of();
    }

    /** Looks up a declaration; null if the type was rejected. */
    @Nullable Declaration declaration(Type.Reference reference) {
        return declarations.get(reference.name());
    }

    Type enumType(TypeElement element, Site site) {
        return new Type.EnumRef(
                named(element, List.of(), site, name -> readEnum(name, element, site)));
    }

    Type.RecordRef record(TypeElement element, List<TypeUse> arguments, Site site) {
        return new Type.RecordRef(
                named(
                        element,
                        arguments,
                        site,
                        name -> readRecord(name, element, arguments, site)));
    }

    Type choice(TypeElement element, List<TypeUse> arguments, Site site) {
        return new Type.ChoiceRef(
                named(
                        element,
                        arguments,
                        site,
                        name -> readChoice(name, element, arguments, site)));
    }

    /** The name of a type; reads the type at its first use. */
    private String named(
            TypeElement element,
            List<TypeUse> arguments,
            Site site,
            Function<String, Declaration> read) {
        var instance = new Instance(element.getQualifiedName().toString(), arguments);
        var known = names.get(instance);
        if (known != null) {
            return known;
        }
        var name = unique(instance, element);
        names.put(instance, name);
        context.ledger().reach(name, element, site);
        if (name.length() > NAME_MAX) {
            context.reportError(site, "this generic type is infinitely recursive: simplify it");
        } else {
            declarations.put(name, converters.within(element, () -> read.apply(name)));
        }
        return name;
    }

    /** Whether it is the sealed interface that stands for an enum of a {@code .proto} file. */
    static boolean isOpenEnum(TypeElement element) {
        return element.getKind() == ElementKind.INTERFACE
                && element.getInterfaces().stream()
                        .anyMatch(each -> each.toString().equals("io.doudou.codec.OpenEnum"));
    }

    private Declaration readEnum(String name, TypeElement element, Site site) {
        var kind = isOpenEnum(element) ? ElementKind.FIELD : ElementKind.ENUM_CONSTANT;
        var constants =
                element.getEnclosedElements().stream()
                        .filter(each -> each.getKind() == kind)
                        .toList();
        return new Declaration.EnumType(
                name,
                JavaNames.of(element),
                doc(element),
                EclipseElements.inOrder(constants).stream().map(this::constant).toList(),
                unknown(element, site),
                isOpen(element, site),
                isOpenEnum(element));
    }

    private boolean isOpen(TypeElement element, Site site) {
        var notSent =
                element.getEnclosedElements().stream()
                        .filter(each -> Annotations.has(each, ForeignReader.NOT_SENT))
                        .toList();
        if (!notSent.stream().allMatch(each -> Annotations.has(each, IF_UNKNOWN))) {
            context.reportError(
                    site,
                    element.getSimpleName() + " may have @NotSent only on its @IfUnknown constant");
            return false;
        }
        return !notSent.isEmpty();
    }

    private String unknown(TypeElement element, Site site) {
        var marked =
                element.getEnclosedElements().stream()
                        .filter(each -> Annotations.has(each, IF_UNKNOWN))
                        .map(each -> each.getSimpleName().toString())
                        .toList();
        if (marked.size() > 1) {
            context.reportError(
                    site,
                    element.getSimpleName() + " has @IfUnknown on two constants: keep one of them");
        }
        return marked.isEmpty() ? "" : marked.getFirst();
    }

    private Declaration.Constant constant(Element constant) {
        var wire = Annotations.wire(constant);
        var name = constant.getSimpleName().toString();
        return new Declaration.Constant(name, jsonName(constant).orElse(name), wire, doc(constant));
    }

    private Declaration readRecord(
            String name, TypeElement element, List<TypeUse> arguments, Site site) {
        var read = components.read(element, site.with(bound(element, arguments)));
        return new Declaration.RecordType(
                name,
                JavaNames.of(element),
                arguments,
                doc(element),
                read,
                components.hasOwnConstructor(element),
                invariants.read(element, read, site),
                Annotations.has(element, NO_OTHER_MEMBERS),
                memberCount(element),
                Annotations.text(element, ComponentReader.XML_NAME).orElse(name),
                foreign.read(element, read, site),
                site.origin());
    }

    private Limit.Length memberCount(TypeElement element) {
        return Annotations.find(element, "io.doudou.service.MemberCount")
                .map(each ->
                        new Limit.Length(
                                (int) Annotations.value(each, "min"),
                                (int) Annotations.value(each, "max")))
                .orElse(Declaration.RecordType.ANY_COUNT);
    }

    private Declaration readChoice(
            String name, TypeElement element, List<TypeUse> arguments, Site site) {
        var discriminator = jsonName(element).orElse(DISCRIMINATOR);
        var variants = new ArrayList<Declaration.Variant>();
        var unknown = new ArrayList<Type.RecordRef>();
        for (var each : variants(element, arguments, site).distinct().toList()) {
            if (!Annotations.has(each.element(), IF_UNKNOWN)) {
                variants.add(
                        new Declaration.Variant(tag(each.element(), discriminator), each.type()));
            } else if (each.isDirectlyIn(element)) {
                unknown.addFirst(each.type());
            } else {
                unknown.add(each.type());
            }
        }
        // Compilers list permitted subclasses in different orders.
        variants.sort(Comparator.comparing(Declaration.Variant::tag));
        return new Declaration.ChoiceType(
                name,
                JavaNames.of(element),
                arguments,
                doc(element),
                discriminator,
                variants,
                unknown,
                Annotations.has(element, ANY_OF),
                site.origin());
    }

    /** The records of a sealed interface, including those of nested sealed interfaces. */
    private Stream<Permitted> variants(TypeElement choice, List<TypeUse> arguments, Site site) {
        return choice.getPermittedSubclasses().stream()
                .map(permitted -> (TypeElement) ((DeclaredType) permitted).asElement())
                .flatMap(variant -> variants(variant, choice, arguments, site));
    }

    private Stream<Permitted> variants(
            TypeElement variant, TypeElement choice, List<TypeUse> arguments, Site site) {
        var given = argumentsOf(variant, choice, arguments);
        if (given.isEmpty()) {
            var advice = " has type parameters of its own: give it those of ";
            context.reportError(site, variant.getQualifiedName() + advice + choice.getSimpleName());
            return Stream.empty();
        }
        if (Annotations.has(variant, WrapperReader.VALUE_TYPE)) {
            context.reportError(
                    site,
                    "%s is an object as a %s, but a single value by itself: remove @ValueType, or give %2$s a converter with @ConvertedBy"
                            .formatted(variant.getSimpleName(), choice.getSimpleName()));
        }
        if (variant.getKind() == ElementKind.RECORD) {
            var record = record(variant, given.get(), site);
            return Stream.of(new Permitted(variant, record));
        }
        if (variant.getKind() == ElementKind.INTERFACE
                && !variant.getPermittedSubclasses().isEmpty()) {
            return variants(variant, given.get(), site);
        }
        var place = " cannot be sent as a " + choice.getSimpleName();
        context.reportError(site, variant.getQualifiedName() + place + ": make it a record");
        return Stream.empty();
    }

    /**
     * The type arguments of a record, derived from those of its sealed interface: {@code record
     * Ok<V>(V value) implements Result<V>}.
     */
    private static Optional<List<TypeUse>> argumentsOf(
            TypeElement variant, TypeElement choice, List<TypeUse> arguments) {
        var bound = new HashMap<Element, TypeUse>();
        for (var parent : variant.getInterfaces()) {
            if (parent instanceof DeclaredType declared && declared.asElement().equals(choice)) {
                bind(declared.getTypeArguments(), arguments, bound);
            }
        }
        var parameters = variant.getTypeParameters();
        return bound.keySet().containsAll(parameters)
                ? Optional.of(parameters.stream().map(bound::get).toList())
                : Optional.empty();
    }

    private static void bind(
            List<? extends TypeMirror> typeArguments,
            List<TypeUse> given,
            Map<Element, TypeUse> bound) {
        for (int i = 0; i < typeArguments.size(); i++) {
            if (typeArguments.get(i) instanceof TypeVariable variable) {
                bound.put(variable.asElement(), given.get(i));
            }
        }
    }

    private static Map<Element, TypeUse> bound(TypeElement element, List<TypeUse> arguments) {
        var bound = new HashMap<Element, TypeUse>();
        for (int i = 0; i < arguments.size(); i++) {
            bound.put(element.getTypeParameters().get(i), arguments.get(i));
        }
        return bound;
    }

    private String tag(TypeElement record, String discriminator) {
        return foreign.tags(record, discriminator).stream()
                .findFirst()
                .or(() -> jsonName(record))
                .orElse(record.getSimpleName().toString());
    }

    private Optional<String> jsonName(Element element) {
        return Annotations.text(element, ComponentReader.JSON_NAME);
    }

    private String doc(Element element) {
        return context.comment(element).text();
    }

    /**
     * The simple name with its type arguments; when taken, with the enclosing type or package
     * before it.
     */
    private String unique(Instance instance, TypeElement element) {
        var label = new StringBuilder(element.getSimpleName());
        for (int i = 0; i < instance.arguments().size(); i++) {
            label.append(i == 0 ? "Of" : "And").append(instance.arguments().get(i).label());
        }
        var name = label.toString();
        if (taken.contains(name)) {
            var canonical = JavaNames.of(element).canonicalName().split("\\.");
            var outer = canonical[Math.max(0, canonical.length - 2)];
            name = Cases.toCamel(outer) + name;
        }
        return UniqueNames.of(name, "", taken::add);
    }

    /** A record of a sealed interface. */
    private record Permitted(TypeElement element, Type.RecordRef type) {

        boolean isDirectlyIn(TypeElement choice) {
            return element.getInterfaces().stream()
                    .anyMatch(each -> ((DeclaredType) each).asElement().equals(choice));
        }
    }

    /** A type with its type arguments. */
    private record Instance(String qualifiedName, List<TypeUse> arguments) {}
}
