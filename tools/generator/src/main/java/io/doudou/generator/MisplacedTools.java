package io.doudou.generator;

import io.doudou.generator.read.Annotations;

import java.util.Set;

import javax.annotation.processing.Messager;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/** Reports {@code @Tool} on a method that gets no route, where it would have no effect. */
final class MisplacedTools {

    private static final String TOOL = "io.doudou.service.Tool";
    private static final String TOPIC = "io.doudou.service.Topic";

    private MisplacedTools() {}

    static void report(
            Set<? extends TypeElement> annotations, RoundEnvironment round, Messager messager) {
        for (var annotation : annotations) {
            if (annotation.getQualifiedName().contentEquals(TOOL)) {
                round.getElementsAnnotatedWith(annotation).stream()
                        .filter(method -> !mayHaveRoute(method))
                        .forEach(method ->
                                messager.printError(
                                        "this method has no route: put @Tool on an abstract"
                                                + " method of a @Service interface",
                                        method));
            }
        }
    }

    /** An interface without {@code @Service} may be the parent of one with it. */
    private static boolean mayHaveRoute(Element method) {
        return method.getEnclosingElement() instanceof TypeElement owner
                && owner.getKind() == ElementKind.INTERFACE
                && method.getModifiers().contains(Modifier.ABSTRACT)
                && !Annotations.has(method, TOPIC);
    }
}
