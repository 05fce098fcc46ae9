package io.doudou.generator.read;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/**
 * What the elements of the Eclipse compiler do not offer through the standard API. It is read from
 * the public fields of their bindings, and most methods have a result without them.
 */
public final class EclipseElements {

    private EclipseElements() {}

    /** The members of an enum in the order of its source. Eclipse sorts those of a class file. */
    static List<Element> inOrder(List<? extends Element> constants) {
        var ordered = new ArrayList<Element>(constants);
        ordered.sort(Comparator.comparingInt(EclipseElements::ordinal));
        return ordered;
    }

    private static int ordinal(Element constant) {
        try {
            return isOfEclipse(constant) ? (int) get(get(constant, "_binding"), "id") : 0;
        } catch (ReflectiveOperationException | ClassCastException otherVersion) {
            return 0;
        }
    }

    /**
     * Gives the fields of a record the annotations of their components. Eclipse copies them too
     * early if one has a qualified name in it, as {@code @Column(name = Names.NOTE)}, and loses the
     * rest.
     *
     * @throws IllegalStateException if that fails, because the generated code would be wrong
     */
    public static void restoreFieldAnnotations(TypeElement type) {
        if (!isOfEclipse(type) || type.getKind() != ElementKind.RECORD) {
            return;
        }
        try {
            var declaration = get(get(get(type, "_binding"), "scope"), "referenceContext");
            for (var component : type.getRecordComponents()) {
                restore(RecordMembers.field(component), member(declaration, component));
            }
        } catch (ReflectiveOperationException | ClassCastException otherVersion) {
            throw new IllegalStateException(
                    "this version of Eclipse hides the annotations of records", otherVersion);
        }
    }

    private static void restore(Element field, Object component)
            throws ReflectiveOperationException {
        var written = (Object[]) component.getClass().getField("annotations").get(component);
        var wanted = new ArrayList<>();
        for (var annotation : written == null ? new Object[0] : written) {
            var compiled = call(annotation, "getCompilerAnnotation");
            if (compiled != null
                    && fitsField(
                            (AnnotationMirror)
                                    call(factory(field), "newAnnotationMirror", compiled))) {
                wanted.add(compiled);
            }
        }
        var binding = get(field, "_binding");
        var present = (Object[]) call(binding, "getAnnotations");
        if (present != null && present.length < wanted.size()) {
            call(binding, "setAnnotations", wanted.toArray(Arrays.copyOf(present, 0)), true);
        }
    }

    private static boolean fitsField(@Nullable AnnotationMirror annotation) {
        return annotation != null
                && Annotations.find(Annotations.type(annotation), "java.lang.annotation.Target")
                        .map(target -> Annotations.describe(target).contains("FIELD"))
                        .orElse(true);
    }

    private static boolean isOfEclipse(Element element) {
        return element.getClass().getName().startsWith("org.eclipse.");
    }

    /**
     * Passes an element to {@code print} that has the position of this one. Eclipse knows none for
     * a record, its components and the constants of an enum, and its IDE drops such messages.
     *
     * @return false if nothing was printed, because the element needs no help or none is known
     */
    public static boolean printAt(Element element, Consumer<Element> print) {
        var owner =
                isOfEclipse(element)
                        ? ownerWithoutPositions(element)
                        : Optional.<TypeElement>empty();
        try {
            if (owner.isPresent()) {
                printAt(element, owner.get(), print);
            }
            return owner.isPresent();
        } catch (ReflectiveOperationException | ClassCastException otherVersion) {
            return false;
        }
    }

    /** The methods of a record that are written out have positions, but not its implicit ones. */
    private static Optional<TypeElement> ownerWithoutPositions(Element element) {
        for (var each = element; each != null; each = each.getEnclosingElement()) {
            if (each instanceof TypeElement type) {
                boolean lacksPosition =
                        element.getKind() == ElementKind.ENUM_CONSTANT
                                || type.getKind() == ElementKind.RECORD;
                return Optional.of(type).filter(_ -> lacksPosition);
            }
        }
        return Optional.empty();
    }

    /** Calls the type a class, whose position Eclipse does know, and moves that to the member. */
    private static void printAt(Element element, TypeElement owner, Consumer<Element> print)
            throws ReflectiveOperationException {
        var binding = get(owner, "_binding");
        var type = get(get(binding, "scope"), "referenceContext");
        var asClass = asClass(owner, binding);
        var start = get(type, "sourceStart");
        var end = get(type, "sourceEnd");
        var member = element.equals(owner) ? type : member(type, element);
        try {
            move(type, get(member, "sourceStart"), get(member, "sourceEnd"));
            print.accept(asClass);
        } finally {
            move(type, start, end);
        }
    }

    private static Element asClass(TypeElement type, Object binding)
            throws ReflectiveOperationException {
        return (Element)
                Objects.requireNonNull(
                        call(factory(type), "newElement", binding, ElementKind.CLASS));
    }

    private static Object factory(Element element) throws ReflectiveOperationException {
        return Objects.requireNonNull(call(get(element, "_env"), "getFactory"));
    }

    private static @Nullable Object call(Object owner, String name, Object... arguments)
            throws ReflectiveOperationException {
        return Stream.of(owner.getClass().getMethods())
                .filter(each ->
                        each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow(NoSuchMethodException::new)
                .invoke(owner, arguments);
    }

    /** The declaration with the element's name; that of the type if there is none. */
    private static Object member(Object type, Element element) throws ReflectiveOperationException {
        boolean isMethod = element instanceof ExecutableElement;
        for (var list : List.of(isMethod ? "methods" : "fields", "recordComponents")) {
            var members = (Object[]) type.getClass().getField(list).get(type);
            for (var member : members == null ? new Object[0] : members) {
                var name = (char[]) get(member, list.equals("methods") ? "selector" : "name");
                if (element.getSimpleName().contentEquals(new String(name))) {
                    return member;
                }
            }
        }
        return type;
    }

    private static void move(Object node, Object start, Object end)
            throws ReflectiveOperationException {
        node.getClass().getField("sourceStart").set(node, start);
        node.getClass().getField("sourceEnd").set(node, end);
    }

    private static Object get(Object owner, String field) throws ReflectiveOperationException {
        var value = owner.getClass().getField(field).get(owner);
        if (value == null) {
            throw new NoSuchFieldException(field + " is not set");
        }
        return value;
    }
}
