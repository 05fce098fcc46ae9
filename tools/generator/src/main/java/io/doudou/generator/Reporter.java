package io.doudou.generator;

import io.doudou.generator.model.Problem;
import io.doudou.generator.read.EclipseElements;
import io.doudou.generator.read.ElementOrigin;
import io.doudou.generator.read.Signatures;
import io.doudou.generator.read.SourceFiles;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;

/**
 * Gives messages to the compiler, each at a place that the user sees. An IDE hides those that are
 * not in a file which it is compiling.
 *
 * @param anyRoot a type of this compilation, for messages that have no better place; none if it has
 *     only implicit classes, which have no name
 */
record Reporter(
        ProcessingEnvironment environment,
        SourceFiles sources,
        Progress progress,
        Optional<TypeElement> anyRoot) {

    interface Work {
        void run() throws IOException;
    }

    /** Runs work for the whole module. */
    void guard(Work work) {
        failureOf(work)
                .ifPresent(message ->
                        anyRoot.ifPresentOrElse(
                                root -> error(message, root),
                                () -> report(Diagnostic.Kind.ERROR, message)));
    }

    /** Runs work for a type, and reports its failure there: an IDE would only log it. */
    void guard(TypeElement type, Work work) {
        failureOf(work).ifPresent(message -> error(message, type));
    }

    private static Optional<String> failureOf(Work work) {
        try {
            work.run();
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of("cannot write: " + failure.getMessage());
        } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError defect) {
            var trace = new StringWriter();
            defect.printStackTrace(new PrintWriter(trace));
            return Optional.of(
                    "Doudou's generator failed on this type; please report it: " + trace);
        }
    }

    void error(Problem problem, TypeElement type) {
        report(Diagnostic.Kind.ERROR, problem, type);
    }

    void error(String message, Element element) {
        report(Diagnostic.Kind.ERROR, message, element);
    }

    /** Reports a problem at its origin, or else at the type that was read. */
    void report(Diagnostic.Kind kind, Problem problem, TypeElement type) {
        var element = problem.origin() instanceof ElementOrigin at ? at.element() : type;
        report(kind, problem.message(), element);
    }

    /** Reports a problem at its origin, or else for the whole module. */
    void report(Diagnostic.Kind kind, Problem problem) {
        if (problem.origin() instanceof ElementOrigin at) {
            report(kind, problem.message(), at.element());
        } else {
            report(kind, problem.message());
        }
    }

    /** Reports something that is about the whole module. */
    void report(Diagnostic.Kind kind, String message) {
        if (isEclipse() && anyRoot.isPresent()) {
            print(kind, message, anyRoot.get());
        } else {
            environment.getMessager().printMessage(kind, message);
        }
    }

    void report(Diagnostic.Kind kind, String message, Element element) {
        if (kind == Diagnostic.Kind.ERROR) {
            progress.fail();
        }
        if (anyRoot.isPresent() && isInClassFile(element)) {
            print(kind, Signatures.of(element) + ": " + message, anyRoot.get());
        } else {
            print(kind, message, element);
        }
    }

    private void print(Diagnostic.Kind kind, String message, Element element) {
        var messager = environment.getMessager();
        if (!EclipseElements.printAt(element, at -> messager.printMessage(kind, message, at))) {
            messager.printMessage(kind, message, element);
        }
    }

    private boolean isInClassFile(Element element) {
        for (var each = element; each != null; each = each.getEnclosingElement()) {
            if (each instanceof TypeElement type) {
                return !sources.contain(type);
            }
        }
        return false;
    }

    private boolean isEclipse() {
        return environment.getClass().getName().startsWith("org.eclipse.");
    }
}
