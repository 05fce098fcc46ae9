package io.doudou.generator.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/**
 * A hash of what the generator reads from a top-level type. It is the same for a source and for its
 * class file, so it leaves out comments and bodies, and the members to which a compiler copies the
 * annotations of a record's component.
 */
final class Fingerprint {

    private final SortedSet<String> facts = new TreeSet<>();

    private Fingerprint() {}

    static String of(TypeElement topLevel) {
        var fingerprint = new Fingerprint();
        Nesting.withNested(List.of(topLevel))
                .filter(Nesting::isDescribed)
                .forEach(fingerprint::addType);
        var text = String.join("\n", fingerprint.facts);
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
    }

    private void addType(TypeElement type) {
        var name = Signatures.of(type);
        add(name, type);
        type.getInterfaces().forEach(each -> facts.add(name + " is " + Signatures.of(each)));
        for (var component : type.getRecordComponents()) {
            facts.add(Signatures.of(component) + " " + Signatures.of(component.asType()));
        }
        for (var member : type.getEnclosedElements()) {
            addMember(name + "#" + member.getSimpleName(), member);
        }
    }

    /** A component, its field and its accessor have one name, so their annotations merge. */
    private void addMember(String name, Element member) {
        if (member instanceof TypeElement || member.getKind() == ElementKind.CONSTRUCTOR) {
            return;
        }
        add(name, member);
        if (member.getKind() == ElementKind.ENUM_CONSTANT) {
            facts.add(name);
        } else if (member instanceof ExecutableElement method
                && method.getEnclosingElement() instanceof TypeElement owner
                && owner.getKind() == ElementKind.INTERFACE
                && method.getModifiers().contains(Modifier.ABSTRACT)) {
            facts.add(Signatures.of(method) + " " + Signatures.of(method.getReturnType()));
            var parameters = method.getParameters();
            for (int i = 0; i < parameters.size(); i++) {
                add(name + " " + i, parameters.get(i));
            }
        }
    }

    private void add(String name, Element element) {
        for (var annotation : Annotations.within(element)) {
            if (isInClassFiles(annotation)) {
                facts.add(name + " @" + Annotations.describe(annotation));
            }
        }
    }

    private static boolean isInClassFiles(AnnotationMirror annotation) {
        return Annotations.find(Annotations.type(annotation), "java.lang.annotation.Retention")
                .map(Annotations::describe)
                .filter(retention -> retention.contains("SOURCE"))
                .isEmpty();
    }
}
