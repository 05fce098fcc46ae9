package io.doudou.generator;

import io.doudou.generator.check.Checks;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.Problem;
import io.doudou.generator.model.Service;
import io.doudou.generator.read.Annotations;
import io.doudou.generator.read.Comments;
import io.doudou.generator.read.ElementOrigin;
import io.doudou.generator.read.ImplementationReader;
import io.doudou.generator.read.ModelReader;
import io.doudou.generator.read.PackedReader;
import io.doudou.generator.read.ServiceReader;
import io.doudou.generator.read.TableReader;
import io.doudou.generator.read.TopicsReader;
import io.doudou.generator.shape.SectionReader;
import io.doudou.generator.shape.Shapes;
import io.doudou.generator.shape.ShapesReader;
import io.doudou.generator.write.EndpointsWriter;
import io.doudou.generator.write.JavaWriter;
import io.doudou.generator.write.OpenApiDialect;
import io.doudou.generator.write.OpenApiWriter;
import io.doudou.generator.write.SourceText;
import io.doudou.generator.write.TableDocument;
import io.doudou.generator.write.ToolsWriter;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.FilerException;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.tools.Diagnostic;
import javax.tools.StandardLocation;

/**
 * The annotation processor. Generates routes, a client, codecs and OpenAPI documents for each
 * {@code @Service} interface (only client and codecs if it is {@code @Remote}), publishers and
 * listeners for each topic interface, a DAO for each {@code @Table} record, and a builder for each
 * {@code @Buildable} one. The output for a type depends only on that type, the types that it uses
 * and its resources, so incremental builds may process just the changed interfaces.
 */
public final class DoudouProcessor extends AbstractProcessor {

    private static final String SERVICE = "io.doudou.service.Service";
    private static final String TOPIC = "io.doudou.service.Topic";

    /** Other libraries put this annotation on classes; only records are processed here. */
    private static final String TABLE = "jakarta.persistence.Table";

    private static final Set<String> HANDLED_ANNOTATIONS =
            Set.of(SERVICE, TOPIC, TABLE, BuildableRecords.ANNOTATION, PackedReader.PACKED);

    /** The superclass of generated DAOs. If it is not on the class path, no DAO is generated. */
    private static final String DAO = "io.doudou.data.Dao";

    /** Types that refer to a type that is not generated yet; they are retried each round. */
    private final List<String> deferred = new ArrayList<>();

    /** The records that have their builder, though their DAO may have been deferred. */
    private final Set<String> withBuilder = new HashSet<>();

    @SuppressWarnings("NullAway.Init") // The compiler calls init first.
    private ContractCheck contract;

    @SuppressWarnings("NullAway.Init")
    private DefaultsFiles defaults;

    /** Whether a type stays unresolved, so that the contract would seem to lack it. */
    private boolean isIncomplete;

    @Override
    public synchronized void init(ProcessingEnvironment environment) {
        super.init(environment);
        contract = new ContractCheck(environment);
        defaults = new DefaultsFiles(environment);
    }

    /** All annotations, because the compiler warns about the options of an unused processor. */
    @Override
    public Set<String> getSupportedAnnotationTypes() {
        return Set.of("*");
    }

    @Override
    public Set<String> getSupportedOptions() {
        return ProcessorOptions.NAMES;
    }

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public boolean process(Set<? extends TypeElement> found, RoundEnvironment round) {
        // The compiler also lists annotations that it cannot resolve, and reports them itself.
        var annotations = new LinkedHashSet<TypeElement>(found);
        annotations.removeIf(type -> type.getKind() != ElementKind.ANNOTATION_TYPE);
        MisplacedTools.report(annotations, round, processingEnv.getMessager());
        try {
            var options = ProcessorOptions.read(processingEnv.getOptions());
            contract.begin(round);
            auditImplementations(round.getRootElements(), options);
            withNested(round.getRootElements())
                    .forEach(type -> defaults.writeIfProgram(type, options.defaults()));
            for (var type : typesOf(annotations, round)) {
                if (type.getKind().isInterface() || Annotations.has(type, TABLE)) {
                    defaults.writeForType(type, options.defaults());
                }
                process(type, options, round.processingOver());
            }
            if (round.processingOver() && !round.errorRaised() && !isIncomplete) {
                ProcessorOptions.breaks(processingEnv.getOptions()).ifPresent(this::reportBreaks);
                auditLocalImplementations(options);
            }
        } catch (IllegalArgumentException invalidOption) {
            processingEnv.getMessager().printError(invalidOption.getMessage());
        }
        return false;
    }

    private void auditImplementations(Collection<? extends Element> candidates, Options options) {
        var types = withNested(candidates).toList();
        // An interface is audited with its subtypes, if it has any.
        var extended =
                types.stream()
                        .flatMap(type -> type.getInterfaces().stream())
                        .map(processingEnv.getTypeUtils()::asElement)
                        .collect(Collectors.toSet());
        for (var type : types) {
            if (!extended.contains(type)) {
                reportAll(new ImplementationReader(elements(), options, type), List.of(), type);
            }
        }
    }

    private static Stream<TypeElement> withNested(Collection<? extends Element> candidates) {
        return ElementFilter.typesIn(candidates).stream()
                .flatMap(
                        type ->
                                Stream.concat(
                                        Stream.of(type), withNested(type.getEnclosedElements())));
    }

    private void auditLocalImplementations(Options options) {
        try {
            LocalClasses.watch(processingEnv, type -> auditImplementations(List.of(type), options));
        } catch (IllegalArgumentException | LinkageError otherCompiler) {
            // Only javac shows a processor the bodies of methods.
        }
    }

    private void reportBreaks(Diagnostic.Kind kind) {
        try {
            contract.report(kind, this::reportBreak);
        } catch (IOException failure) {
            processingEnv.getMessager().printError("cannot check the contract: " + failure);
        }
    }

    private void reportBreak(Diagnostic.Kind kind, Problem problem) {
        if (problem.origin() instanceof ElementOrigin at) {
            report(kind, problem, at.element());
        } else {
            processingEnv.getMessager().printMessage(kind, problem.message());
        }
    }

    /** The deferred types, and those that have one of our annotations or a method with one. */
    private Set<TypeElement> typesOf(
            Set<? extends TypeElement> annotations, RoundEnvironment round) {
        var types = new LinkedHashSet<TypeElement>();
        deferred.forEach(name -> types.add(elements().getTypeElement(name)));
        deferred.clear();
        for (var annotation : annotations) {
            if (!HANDLED_ANNOTATIONS.contains(annotation.getQualifiedName().toString())) {
                continue;
            }
            for (var element : round.getElementsAnnotatedWith(annotation)) {
                types.add(
                        element instanceof TypeElement type
                                ? type
                                : (TypeElement) element.getEnclosingElement());
            }
        }
        return types;
    }

    /** Whether the type has {@code @Service}. */
    static boolean isService(TypeElement type) {
        return Annotations.has(type, SERVICE);
    }

    private void process(TypeElement type, Options options, boolean isLastRound) {
        try {
            boolean isBuildable = Annotations.has(type, BuildableRecords.ANNOTATION);
            if (isBuildable && !processBuildable(type, isLastRound)) {
                return;
            }
            if (PackedReader.appliesTo(type)) {
                processPacked(type, options, isLastRound);
            } else if (isService(type)) {
                processService(type, options, isLastRound);
            } else if (Annotations.has(type, TABLE)) {
                processTable(type, options, isLastRound);
            } else if (!isBuildable) {
                processTopics(type, options, isLastRound);
            }
        } catch (IOException failure) {
            processingEnv.getMessager().printError("cannot write: " + failure.getMessage(), type);
        } catch (RuntimeException defect) {
            var trace = new StringWriter();
            defect.printStackTrace(new PrintWriter(trace));
            processingEnv
                    .getMessager()
                    .printError(
                            "Doudou's generator failed on this type; please report it: " + trace,
                            type);
        }
    }

    /** Writes the builder; returns false if that has to wait, or is not possible. */
    private boolean processBuildable(TypeElement type, boolean isLastRound) throws IOException {
        var name = type.getQualifiedName().toString();
        var problem = BuildableRecords.problem(type);
        if (problem.isPresent()) {
            processingEnv.getMessager().printError(problem.get(), type);
            return false;
        }
        if (BuildableRecords.isUnresolved(type)) {
            if (!isLastRound) {
                deferred.add(name);
            }
            return false;
        }
        if (withBuilder.add(name)) {
            writeBuilder(type);
        }
        return true;
    }

    private void writeBuilder(TypeElement record) throws IOException {
        var source = javaWriter(record).writeBuilder(record);
        try {
            writeSources(List.of(source), record);
        } catch (FilerException exists) {
            var message =
                    "the builder of %s would be %s, which exists: rename one, or remove @Buildable"
                            .formatted(record.getSimpleName(), source.name().canonicalName());
            processingEnv.getMessager().printError(message, record);
        }
    }

    private void processService(TypeElement type, Options options, boolean isLastRound)
            throws IOException {
        var reader = new ServiceReader(elements(), options, Comments.of(processingEnv));
        var service = reader.read(type);
        if (defers(reader, type, isLastRound)) {
            return;
        }
        boolean isValid = reportAll(reader, Checks.of(service), type);
        UncheckedResults.warn(type, elements(), processingEnv.getMessager());
        if (!isValid) {
            return;
        }
        if (service.settings().remote()) {
            writeSources(javaWriter(type).writeClient(service), type);
            return;
        }
        var shapes = numbered(SectionReader.read(service), ShapesReader.read(service), type);
        if (shapes.isPresent()) {
            writeSources(
                    javaWriter(type).write(service, shapes.get(), contract.section(type)), type);
            writeDocuments(service, type);
        }
    }

    private void processTopics(TypeElement type, Options options, boolean isLastRound)
            throws IOException {
        var reader = new TopicsReader(elements(), options, Comments.of(processingEnv));
        var topics = reader.read(type);
        if (!defers(reader, type, isLastRound) && reportAll(reader, Checks.of(topics), type)) {
            var shapes = numbered(SectionReader.read(topics), ShapesReader.read(topics), type);
            if (shapes.isPresent()) {
                writeSources(javaWriter(type).write(topics, shapes.get()), type);
            }
        }
    }

    private void processPacked(TypeElement type, Options options, boolean isLastRound)
            throws IOException {
        var reader = new PackedReader(elements(), options, Comments.of(processingEnv));
        var packed = reader.read(type);
        if (!defers(reader, type, isLastRound) && reportAll(reader, List.of(), type)) {
            writeSources(
                    javaWriter(type).writePacked(packed, ShapesReader.read(packed).sorted()), type);
        }
    }

    private void processTable(TypeElement type, Options options, boolean isLastRound)
            throws IOException {
        if (type.getKind() != ElementKind.RECORD || !isVisible(DAO, type)) {
            return;
        }
        var reader = new TableReader(elements(), options, Comments.of(processingEnv));
        var table = reader.read(type);
        if (defers(reader, type, isLastRound)) {
            return;
        }
        reader.auditAnnotations(type);
        warn(reader.tolerated(), type);
        reader.problems().forEach(problem -> report(problem, type));
        if (reader.problems().isEmpty() && !reader.isUnresolved()) {
            writeSources(javaWriter(type).write(table, options.defaults()), type);
            writeDocument(type, TableDocument.SUFFIX, TableDocument.write(table));
            contract.add(SectionReader.readWithChildren(table), type);
        }
    }

    /** Puts the type off until the next round if it refers to one that is not generated yet. */
    private boolean defers(ModelReader reader, TypeElement type, boolean isLastRound) {
        isIncomplete |= reader.isUnresolved() && isLastRound;
        boolean defers = reader.isUnresolved() && !isLastRound;
        if (defers) {
            deferred.add(type.getQualifiedName().toString());
        }
        return defers;
    }

    /** Reports warnings and errors; returns whether code can be generated. */
    private boolean reportAll(ModelReader reader, List<Problem> violations, TypeElement type) {
        reader.auditAnnotations(type);
        warn(reader.warnings(), type);
        warn(reader.tolerated(), type);
        reader.problems().forEach(problem -> report(problem, type));
        violations.forEach(problem -> report(problem, type));
        // If no processor generates the missing type, the compiler itself reports it.
        return reader.problems().isEmpty() && violations.isEmpty() && !reader.isUnresolved();
    }

    private void warn(List<Problem> warnings, TypeElement type) {
        if (!UncheckedResults.isSuppressed(type)) {
            warnings.forEach(warning -> report(Diagnostic.Kind.WARNING, warning, type));
        }
    }

    /** Assigns the saved field numbers; empty after reporting a conflict or an unreadable file. */
    private Optional<Shapes> numbered(
            SectionReader.Described described, Shapes shapes, TypeElement type) throws IOException {
        if (shapes.hasStrayWellKnownTypes()) {
            processingEnv
                    .getMessager()
                    .printError(
                            "the types of io.doudou.wellknown are for interfaces from .proto files:"
                                    + " write a record, or Object for any JSON",
                            type);
            return Optional.empty();
        }
        try {
            var numbered = contract.add(described, shapes, type);
            numbered.problems().forEach(problem -> report(problem, type));
            return Optional.of(numbered.shapes()).filter(_ -> numbered.problems().isEmpty());
        } catch (IllegalArgumentException invalidFile) {
            processingEnv.getMessager().printError(invalidFile.getMessage(), type);
            return Optional.empty();
        }
    }

    private void report(Problem problem, TypeElement service) {
        report(Diagnostic.Kind.ERROR, problem, service);
    }

    private void report(Diagnostic.Kind kind, Problem problem, Element service) {
        var element = problem.origin() instanceof ElementOrigin at ? at.element() : service;
        var messager = processingEnv.getMessager();
        boolean isEclipse = processingEnv.getClass().getName().startsWith("org.eclipse.");
        if (isEclipse
                && element.getEnclosingElement() instanceof TypeElement record
                && (element.getKind() == ElementKind.FIELD || element instanceof TypeElement)) {
            // The Eclipse compiler has no line numbers for record components or nested types.
            var name = record.getSimpleName() + "." + element.getSimpleName() + ": ";
            messager.printMessage(kind, name + problem.message(), outermost(record));
        } else {
            messager.printMessage(kind, problem.message(), element);
        }
    }

    private static TypeElement outermost(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement outer ? outermost(outer) : type;
    }

    private JavaWriter javaWriter(TypeElement type) {
        return new JavaWriter(isVisible(JavaWriter.GENERATED.canonicalName(), type));
    }

    private boolean isVisible(String name, TypeElement type) {
        var module = elements().getModuleOf(type);
        var found =
                module == null
                        ? elements().getTypeElement(name)
                        : elements().getTypeElement(module, name);
        return found != null;
    }

    private Elements elements() {
        return processingEnv.getElementUtils();
    }

    private void writeSources(List<SourceText> sources, TypeElement type) throws IOException {
        for (var source : sources) {
            var file =
                    processingEnv.getFiler().createSourceFile(source.name().canonicalName(), type);
            try (var out = file.openWriter()) {
                out.write(source.text());
            }
        }
    }

    private void writeDocuments(Service service, TypeElement type) throws IOException {
        var examples = new ExampleFiles(processingEnv).of(service, type);
        for (var dialect : OpenApiDialect.values()) {
            writeDocument(type, dialect.suffix(), OpenApiWriter.write(service, dialect, examples));
        }
        writeDocument(type, EndpointsWriter.SUFFIX, EndpointsWriter.write(service));
        if (ToolsWriter.hasTools(service)) {
            writeDocument(type, ToolsWriter.SUFFIX, ToolsWriter.write(service));
        }
    }

    /** Writes a resource that is named after the type, into its package. */
    private void writeDocument(TypeElement type, String suffix, String text) throws IOException {
        var packageName = elements().getPackageOf(type).getQualifiedName();
        var name = type.getSimpleName() + suffix;
        var filer = processingEnv.getFiler();
        var file = filer.createResource(StandardLocation.CLASS_OUTPUT, packageName, name, type);
        try (var out = file.openOutputStream()) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
