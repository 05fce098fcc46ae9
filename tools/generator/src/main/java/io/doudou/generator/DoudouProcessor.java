package io.doudou.generator;

import io.doudou.comparison.MigrationVersions;
import io.doudou.generator.read.Annotations;
import io.doudou.generator.read.EclipseElements;
import io.doudou.generator.read.FingerprintFiles;
import io.doudou.generator.read.GatewayErrorsReader;
import io.doudou.generator.read.JsonRecordReader;
import io.doudou.generator.read.Nesting;
import io.doudou.generator.read.OutdatedTypes;
import io.doudou.generator.read.PackedReader;
import io.doudou.generator.read.SharedTables;
import io.doudou.generator.read.SourceFiles;
import io.doudou.release.StricterRule;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.tools.Diagnostic;

/**
 * The annotation processor. Generates routes, a client, codecs and OpenAPI documents for each
 * {@code @Service} interface (only client and codecs if it is {@code @Remote}), publishers and
 * listeners for each topic interface, a DAO for each {@code @Table} record, a builder for each
 * {@code @Buildable} one, and codecs for each {@code @JsonRecord}. The output for a type depends
 * only on that type, the types that it uses and its resources. An incremental build may compile any
 * of these alone.
 */
public final class DoudouProcessor extends AbstractProcessor {

    private static final String GENERATED = "io.doudou.api.Generated";

    private static final Set<String> HANDLED_ANNOTATIONS =
            Set.of(
                    TypeGenerator.SERVICE,
                    "io.doudou.service.Topic",
                    TypeGenerator.TABLE,
                    BuildableRecords.ANNOTATION,
                    JsonRecordReader.ANNOTATION,
                    PackedReader.PACKED);

    private final Progress progress = new Progress();

    /** The top-level types of all rounds so far, in the order of the compiler. */
    private final Set<String> roots = new LinkedHashSet<>();

    private boolean hasBegun;

    @SuppressWarnings("NullAway.Init") // The compiler calls init first.
    private ModuleFolders folders;

    @SuppressWarnings("NullAway.Init")
    private ContractCheck contract;

    @SuppressWarnings("NullAway.Init")
    private DefaultsFiles defaults;

    @Override
    public synchronized void init(ProcessingEnvironment environment) {
        super.init(environment);
        folders = new ModuleFolders(environment);
        contract = new ContractCheck(environment, folders);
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

        var added = sourcesOf(round);
        added.forEach(type -> roots.add(type.getQualifiedName().toString()));
        var anyRoot = roots.stream().map(elements()::getTypeElement).filter(Objects::nonNull);
        var reporter =
                new Reporter(
                        processingEnv,
                        SourceFiles.of(processingEnv, roots),
                        progress,
                        anyRoot.findFirst());
        generator(reporter, round)
                .ifPresent(generator -> reporter.guard(() -> process(found, round, generator)));
        return false;
    }

    /** The new top-level types, without our own output, which an IDE may also compile alone. */
    private static List<TypeElement> sourcesOf(RoundEnvironment round) {
        return ElementFilter.typesIn(round.getRootElements()).stream()
                .filter(type -> !Annotations.has(type, GENERATED))
                .toList();
    }

    /** Empty after reporting an invalid option. */
    private Optional<TypeGenerator> generator(Reporter reporter, RoundEnvironment round) {
        try {
            var options = ProcessorOptions.read(processingEnv.getOptions());
            return Optional.of(
                    new TypeGenerator(
                            processingEnv,
                            options,
                            folders,
                            contract,
                            progress,
                            reporter,
                            round.processingOver()));
        } catch (IllegalArgumentException invalid) {
            reporter.report(Diagnostic.Kind.ERROR, String.valueOf(invalid.getMessage()));
            return Optional.empty();
        }
    }

    private void process(
            Set<? extends TypeElement> found, RoundEnvironment round, TypeGenerator generator)
            throws IOException {
        // The compiler also lists annotations that it cannot resolve, and reports them itself.
        var annotations = new LinkedHashSet<TypeElement>(found);
        annotations.removeIf(type -> type.getKind() != ElementKind.ANNOTATION_TYPE);
        MisplacedTools.report(annotations, round, processingEnv.getMessager());
        var added = sourcesOf(round);
        Nesting.withNested(added).forEach(EclipseElements::restoreFieldAnnotations);
        var types = typesOf(annotations, round);
        types.forEach(progress::begin);
        // Eclipse adds the files that depend on a saved one in later rounds, and may begin with
        // ours.
        var all = ElementFilter.typesIn(round.getRootElements());
        if (!added.isEmpty() || (!hasBegun && !all.isEmpty())) {
            begin(
                    added.isEmpty() ? all.iterator().next() : added.getFirst(),
                    added,
                    generator.reporter());
            outdated().stream().filter(progress::begin).forEach(types::add);
        }
        added.forEach(root -> generator.reporter().guard(root, () -> record(root, generator)));
        audit(added, generator);
        types.forEach(type -> generator.reporter().guard(type, () -> generate(type, generator)));
        if (round.processingOver() && !round.errorRaised() && progress.isComplete()) {
            reportBreaks(generator.reporter());
            reportOpenTables(generator);
            auditBodies(generator);
        }
    }

    /** The deferred types, and those that have one of our annotations or a method with one. */
    private Set<TypeElement> typesOf(
            Set<? extends TypeElement> annotations, RoundEnvironment round) {
        var types = new LinkedHashSet<TypeElement>();
        progress.takeDeferred().forEach(name -> types.add(elements().getTypeElement(name)));
        sourcesOf(round).stream()
                .filter(type -> GatewayErrorsReader.appliesTo(type, elements()))
                .forEach(types::add);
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

    private void begin(TypeElement root, List<TypeElement> added, Reporter reporter)
            throws IOException {
        if (!hasBegun) {
            hasBegun = true;
            folders.begin(root);
            checkMigrations(added, reporter);
        }
    }

    private List<TypeElement> outdated() {
        return folders.classes()
                .map(classes ->
                        new OutdatedTypes(elements(), classes, folders::sources).after(roots))
                .orElse(List.of());
    }

    /** A migration is no source, so its error stands at a table or at the main class. */
    private void checkMigrations(List<TypeElement> added, Reporter reporter) throws IOException {
        var place =
                Nesting.withNested(added)
                        .filter(type ->
                                Annotations.has(type, TypeGenerator.TABLE)
                                        || DefaultsFiles.isProgram(type))
                        .findFirst();
        var resources = place.flatMap(folders::resources);
        if (resources.isPresent()) {
            // A Flyway of the program's own may choose among such files by their suffix.
            var defaults = ProcessorOptions.read(processingEnv.getOptions()).defaults();
            var kind =
                    StricterRule.MIGRATION_VERSIONS.binds(defaults)
                            ? Diagnostic.Kind.ERROR
                            : Diagnostic.Kind.WARNING;
            for (var clash : MigrationVersions.clashes(resources.get())) {
                reporter.report(kind, clash, place.orElseThrow());
            }
        }
    }

    /** Writes what later builds and the running program must know of a top-level type. */
    private void record(TypeElement root, TypeGenerator generator) throws IOException {
        contract.begin(root, generator.reporter());
        var types = Nesting.withNested(List.of(root)).toList();
        for (var type : types) {
            defaults.writeIfProgram(type, generator.options().defaults());
        }
        var sources = generator.reporter().sources();
        if (sources.contain(root) && types.stream().anyMatch(Nesting::isDescribed)) {
            sources.saveComments(root);
            new FingerprintFiles(processingEnv.getFiler()).writeVersion(root);
        }
    }

    private void generate(TypeElement type, TypeGenerator generator) throws IOException {
        if (type.getKind().isInterface()
                || GatewayErrorsReader.appliesTo(type, elements())
                || Annotations.has(type, TypeGenerator.TABLE)
                || Annotations.has(type, JsonRecordReader.ANNOTATION)) {
            defaults.writeForType(type, generator.options().defaults());
        }
        generator.generate(type);
    }

    private void audit(List<TypeElement> candidates, TypeGenerator generator) {
        var types = Nesting.withNested(candidates).toList();
        // An interface is audited with its subtypes, if it has any.
        var extended =
                types.stream()
                        .flatMap(type -> type.getInterfaces().stream())
                        .map(processingEnv.getTypeUtils()::asElement)
                        .collect(Collectors.toSet());
        for (var type : types) {
            if (!extended.contains(type)) {
                generator.reporter().guard(type, () -> generator.audit(type));
            }
        }
    }

    private void auditBodies(TypeGenerator generator) {
        try {
            var defaults = generator.options().defaults();
            new LocalClasses(processingEnv, type -> audit(List.of(type), generator)).watch();
            new DroppedStatements(processingEnv, StricterRule.RULES_IN_STATEMENTS.binds(defaults))
                    .watch();
            new EscapingWrites(processingEnv, defaults).watch();
            new ForeignStages(processingEnv, defaults).watch();
            new CarriedCallers(processingEnv, defaults).watch();
            new ComparedCallers(processingEnv, defaults).watch();
            new RepeatedCalls(processingEnv, defaults).watch();
            new TenantCaches(processingEnv, defaults).watch();
            new UnorderedReceivers(processingEnv, StricterRule.CONSISTENT_EVENTS.binds(defaults))
                    .watch();
        } catch (IllegalArgumentException | LinkageError otherCompiler) {
            // Only javac shows a processor the bodies of methods.
        }
    }

    private void reportOpenTables(TypeGenerator generator) throws IOException {
        if (!contract.hasTables()) {
            return;
        }
        boolean binds = StricterRule.CLOSED_TENANTS.binds(generator.options().defaults());
        var kind = binds ? Diagnostic.Kind.ERROR : Diagnostic.Kind.WARNING;
        var note = binds ? "" : " (an error from doudou.defaults 0.6.0 on)";
        // Commands analyze the sources of several modules at once.
        var byModule = new LinkedHashMap<Optional<?>, List<TypeElement>>();
        for (var record : contract.tables(roots)) {
            byModule.computeIfAbsent(folders.resources(record), _ -> new ArrayList<>()).add(record);
        }
        for (var records : byModule.values()) {
            SharedTables.undeclared(records)
                    .forEach((record, message) ->
                            generator.reporter().report(kind, message + note, record));
        }
    }

    private void reportBreaks(Reporter reporter) {
        try {
            var kind = ProcessorOptions.breaks(processingEnv.getOptions());
            if (kind.isPresent()) {
                contract.report(kind.get(), roots, reporter);
            }
        } catch (IllegalArgumentException invalid) {
            reporter.report(Diagnostic.Kind.ERROR, String.valueOf(invalid.getMessage()));
        } catch (IOException failure) {
            reporter.report(Diagnostic.Kind.ERROR, "cannot check the contract: " + failure);
        }
    }

    private Elements elements() {
        return processingEnv.getElementUtils();
    }
}
