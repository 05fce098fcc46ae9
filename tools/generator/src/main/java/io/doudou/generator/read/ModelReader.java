package io.doudou.generator.read;

import io.doudou.generator.model.InterfaceSettings;
import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.Problem;
import io.doudou.generator.model.Service;

import java.util.List;
import java.util.Set;

import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;

/** Reads one annotated type into the model, and collects its problems. Single-use. */
public abstract sealed class ModelReader
        permits GatewayErrorsReader,
                ImplementationReader,
                JsonRecordReader,
                PackedReader,
                ServiceReader,
                TableReader,
                TopicsReader {

    final ReaderContext reading;
    final DeclarationReader declarations;
    final PrecompiledReader precompiled;

    ModelReader(Elements elements, Options options, SourceFiles sources) {
        this(ReaderContext.of(elements, options, sources));
    }

    ModelReader(ReaderContext reading) {
        this.reading = reading;
        this.declarations = new DeclarationReader(reading);
        this.precompiled = new PrecompiledReader(reading);
    }

    /** After reading: adds the annotations that have no effect to the problems. */
    public final void auditAnnotations(TypeElement type) {
        audit(new AnnotationAudit(reading, type, exposure()));
    }

    Exposure exposure() {
        return Exposure.WITHOUT_CALLERS;
    }

    void audit(AnnotationAudit audit) {
        audit.ofInterface();
        audit.ofReachedTypes();
    }

    /** The compile errors, in the order in which they were found. */
    public List<Problem> problems() {
        return reading.problems().list();
    }

    /** The compiler warnings, in the order in which they were found. */
    public List<Problem> warnings() {
        return reading.problems().warnings();
    }

    /** The warnings that would be errors if the project had the defaults of a later release. */
    public List<Problem> tolerated() {
        return reading.problems().tolerated();
    }

    /** Whether a type was missing that another processor may write in this compilation. */
    public boolean isUnresolved() {
        return reading.problems().isUnresolved();
    }

    /** A synthetic service with the types that were read, from which their codecs are generated. */
    final Service contract(
            TypeElement type, String doc, List<Method> methods, Set<String> memberTypes) {
        return contract(JavaNames.of(type), type, doc, methods, memberTypes);
    }

    /** The same under another name than that of the type. */
    final Service contract(
            JavaName name,
            TypeElement type,
            String doc,
            List<Method> methods,
            Set<String> memberTypes) {
        return new Service(
                name,
                "",
                doc,
                methods,
                declarations.all(),
                memberTypes,
                precompiled.read(),
                reading.options(),
                InterfaceSettings.NONE,
                new ElementOrigin(type));
    }
}
