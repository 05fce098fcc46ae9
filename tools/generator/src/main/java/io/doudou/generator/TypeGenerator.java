package io.doudou.generator;

import io.doudou.generator.check.Checks;
import io.doudou.generator.model.Options;
import io.doudou.generator.model.Problem;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Topics;
import io.doudou.generator.read.Annotations;
import io.doudou.generator.read.FingerprintFiles;
import io.doudou.generator.read.GatewayErrorsReader;
import io.doudou.generator.read.ImplementationReader;
import io.doudou.generator.read.JsonRecordReader;
import io.doudou.generator.read.ModelReader;
import io.doudou.generator.read.PackedReader;
import io.doudou.generator.read.ResourceFiles;
import io.doudou.generator.read.ServiceReader;
import io.doudou.generator.read.SharedTables;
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
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

import javax.annotation.processing.FilerException;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.Diagnostic;

/** Reads, checks and writes the annotated types of one round, each by its kind. */
record TypeGenerator(
        ProcessingEnvironment environment,
        Options options,
        ModuleFolders folders,
        ContractCheck contract,
        Progress progress,
        Reporter reporter,
        boolean isLastRound) {

    static final String SERVICE = "io.doudou.service.Service";

    /** Other libraries put this annotation on classes; only records are processed here. */
    static final String TABLE = "jakarta.persistence.Table";

    /** The superclass of generated DAOs. If it is not on the class path, no DAO is generated. */
    private static final String DAO = "io.doudou.data.Dao";

    static boolean isService(TypeElement type) {
        return Annotations.has(type, SERVICE);
    }

    void generate(TypeElement type) throws IOException {
        boolean isBuildable = Annotations.has(type, BuildableRecords.ANNOTATION);
        // A builder depends only on its own record.
        if (isBuildable && isInSource(type) && !processBuildable(type)) {
            return;
        }
        boolean isJson = Annotations.has(type, JsonRecordReader.ANNOTATION);
        if (isJson && !processJsonRecord(type)) {
            return;
        }
        if (PackedReader.appliesTo(type)) {
            processPacked(type);
        } else if (isService(type)) {
            processService(type);
        } else if (Annotations.has(type, TABLE)) {
            processTable(type);
        } else if (GatewayErrorsReader.appliesTo(type, elements())) {
            processGatewayErrors(type);
        } else if (!isBuildable && !isJson) {
            processTopics(type);
        }
    }

    /** Reports the annotations of a class that Doudou does not apply. */
    void audit(TypeElement type) {
        var reader = new ImplementationReader(elements(), options, reporter.sources(), type);
        reportAll(reader, List.of(), type);
    }

    /** Writes the builder; returns false if that has to wait, or is not possible. */
    private boolean processBuildable(TypeElement type) throws IOException {
        var problem = BuildableRecords.problem(type);
        if (problem.isPresent()) {
            reporter.error(problem.get(), type);
            return false;
        }
        if (BuildableRecords.isUnresolved(type)) {
            if (!isLastRound) {
                progress.defer(type);
            }
            return false;
        }
        if (progress.needsBuilder(type)) {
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
            reporter.error(message, record);
        }
    }

    /** Returns false if the class has to wait, or is not possible. */
    private boolean processJsonRecord(TypeElement type) throws IOException {
        var reader = new JsonRecordReader(elements(), options, reporter.sources());
        var service = reader.read(type);
        if (defers(reader, type)
                || !reportAll(reader, Checks.of(new Topics(service, List.of())), type)) {
            return false;
        }
        var source = javaWriter(type).writeJson(service);
        try {
            if (Annotations.has(type, TABLE)) {
                writeSources(List.of(source), type);
            } else {
                writeCode(List.of(source), type);
            }
            return true;
        } catch (FilerException exists) {
            reporter.error(
                    "@JsonRecord would generate %s, which exists: rename one"
                            .formatted(source.name().canonicalName()),
                    type);
            return false;
        }
    }

    private void processService(TypeElement type) throws IOException {
        var reader = new ServiceReader(elements(), options, reporter.sources());
        var service = reader.read(type);
        if (defers(reader, type)) {
            return;
        }
        boolean isValid = reportAll(reader, Checks.of(service), type);
        if (isInSource(type)) {
            UncheckedResults.warn(type, elements(), environment.getMessager());
        }
        if (!isValid) {
            return;
        }
        if (service.settings().remote()) {
            writeCode(javaWriter(type).writeClient(service), type);
            return;
        }
        var shapes = numbered(SectionReader.read(service), ShapesReader.read(service), type);
        if (shapes.isPresent()) {
            writeCode(javaWriter(type).write(service, shapes.get(), contract.section(type)), type);
            writeDocuments(service, type);
        }
    }

    private void processGatewayErrors(TypeElement type) throws IOException {
        var reader = new GatewayErrorsReader(elements(), options, reporter.sources());
        var service = reader.read(type);
        if (!defers(reader, type)
                && reportAll(reader, List.of(), type)
                && service.settings().errors().isPresent()) {
            writeCode(List.of(javaWriter(type).writeGatewayErrors(service)), type);
        }
    }

    private void processTopics(TypeElement type) throws IOException {
        var reader = new TopicsReader(elements(), options, reporter.sources());
        var topics = reader.read(type);
        if (!defers(reader, type) && reportAll(reader, Checks.of(topics), type)) {
            var shapes = numbered(SectionReader.read(topics), ShapesReader.read(topics), type);
            if (shapes.isPresent()) {
                writeCode(javaWriter(type).write(topics, shapes.get()), type);
            }
        }
    }

    private void processPacked(TypeElement type) throws IOException {
        var reader = new PackedReader(elements(), options, reporter.sources());
        var packed = reader.read(type);
        if (!defers(reader, type) && reportAll(reader, List.of(), type)) {
            writeCode(
                    javaWriter(type).writePacked(packed, ShapesReader.read(packed).sorted()), type);
        }
    }

    private void processTable(TypeElement type) throws IOException {
        if (type.getKind() != ElementKind.RECORD || !isVisible(DAO, type)) {
            return;
        }
        var reader = new TableReader(elements(), options, reporter.sources());
        var table = reader.read(type);
        if (defers(reader, type)) {
            return;
        }
        reader.auditAnnotations(type);
        warn(reader.tolerated(), type);
        reader.problems().forEach(problem -> reporter.error(problem, type));
        if (reader.problems().isEmpty() && !reader.isUnresolved()) {
            writeCode(javaWriter(type).write(table, options.defaults()), type);
            writeDocument(type, TableDocument.SUFFIX, TableDocument.write(table));
            // The commands of earlier releases would take the word for a changed encoding.
            var scope =
                    StricterRule.CLOSED_TENANTS.binds(options.defaults())
                            ? SharedTables.scope(table, type)
                            : "";
            contract.add(
                    SectionReader.readWithChildren(table, scope, contract.releasedFor(type)), type);
        }
    }

    /** Puts the type off until the next round if it refers to one that is not generated yet. */
    private boolean defers(ModelReader reader, TypeElement type) {
        if (reader.isUnresolved()) {
            progress.defer(type);
        }
        return reader.isUnresolved() && !isLastRound;
    }

    /** Reports warnings and errors; returns whether code can be generated. */
    private boolean reportAll(ModelReader reader, List<Problem> violations, TypeElement type) {
        reader.auditAnnotations(type);
        warn(reader.warnings(), type);
        warn(reader.tolerated(), type);
        reader.problems().forEach(problem -> reporter.error(problem, type));
        violations.forEach(problem -> reporter.error(problem, type));
        // If no processor generates the missing type, the compiler itself reports it.
        return reader.problems().isEmpty() && violations.isEmpty() && !reader.isUnresolved();
    }

    /** A class file has lost its {@code @SuppressWarnings}. */
    private void warn(List<Problem> warnings, TypeElement type) {
        if (isInSource(type) && !UncheckedResults.isSuppressed(type)) {
            warnings.forEach(warning -> reporter.report(Diagnostic.Kind.WARNING, warning, type));
        }
    }

    /** Assigns the saved field numbers; empty after reporting a conflict or an unreadable file. */
    private Optional<Shapes> numbered(
            SectionReader.Described described, Shapes shapes, TypeElement type) throws IOException {
        if (shapes.hasStrayWellKnownTypes()) {
            reporter.error(
                    "the types of io.doudou.wellknown are for interfaces from .proto files:"
                            + " write a record, or Object for any JSON",
                    type);
            return Optional.empty();
        }
        try {
            var numbered = contract.add(described, shapes, type);
            numbered.problems().forEach(problem -> reporter.error(problem, type));
            return Optional.of(numbered.shapes()).filter(_ -> numbered.problems().isEmpty());
        } catch (IllegalArgumentException invalidFile) {
            reporter.error(String.valueOf(invalidFile.getMessage()), type);
            return Optional.empty();
        }
    }

    private boolean isInSource(TypeElement type) {
        return reporter.sources().contain(type);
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
        return environment.getElementUtils();
    }

    private void writeCode(List<SourceText> sources, TypeElement type) throws IOException {
        writeSources(sources, type);
        new FingerprintFiles(environment.getFiler()).writeInputs(type);
    }

    private void writeSources(List<SourceText> sources, TypeElement type) throws IOException {
        var filer = environment.getFiler();
        for (var source : sources) {
            try (var out =
                    filer.createSourceFile(source.name().canonicalName(), type).openWriter()) {
                out.write(source.text());
            } catch (FilerException written) {
                ResourceFiles.rethrowUnlessRepeated(written, filer);
            }
        }
    }

    private void writeDocuments(Service service, TypeElement type) throws IOException {
        var examples = new ExampleFiles(folders, reporter).of(service, type);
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
        var path = ModuleFolders.path(packageName.toString(), type.getSimpleName() + suffix);
        ResourceFiles.besideClasses(environment.getFiler()).write(path, text, type);
    }
}
