package io.doudou.generator.write;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.TypeSpec;

import io.doudou.contract.Section;
import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Topics;
import io.doudou.generator.shape.Shapes;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import javax.lang.model.element.TypeElement;

/** Writes the Java classes of one service, topic interface or annotated record. */
public final class JavaWriter {

    /** The {@code @Generated} annotation, which not every module can read. */
    public static final JavaName GENERATED =
            new JavaName("javax.annotation.processing", List.of("Generated"));

    static final AnnotationSpec ALLOW_DEPRECATED =
            AnnotationSpec.builder(SuppressWarnings.class)
                    .addMember("value", "{$S, $S}", "deprecation", "removal")
                    .build();

    private static final String WRITER = "io.doudou.generator";

    private final boolean isGeneratedVisible;

    /**
     * Creates a writer.
     *
     * @param isGeneratedVisible whether the module being compiled can see {@link #GENERATED}
     */
    public JavaWriter(boolean isGeneratedVisible) {
        this.isGeneratedVisible = isGeneratedVisible;
    }

    /** Generates the four files of a service; its descriptors have their final field numbers. */
    public List<SourceText> write(Service service, Shapes shapes, Optional<Section> contract) {
        var names = new CodecNames(service, shapes.messages());
        return List.of(
                file(
                        service,
                        names,
                        new RoutesWriter(service, names, shapes.isFromProto()).write()),
                file(
                        service,
                        names,
                        new ClientWriter(service, names, new AddedValuesCode(contract)).write()),
                file(service, names, new CodecsWriter(service, names).write()),
                file(service, names, new ShapesWriter(service, shapes).write()));
    }

    /** Generates the client and codecs of a {@code @Remote} service. */
    public List<SourceText> writeClient(Service service) {
        var names = new CodecNames(service);
        return List.of(
                file(
                        service,
                        names,
                        new ClientWriter(service, names, new AddedValuesCode(Optional.empty()))
                                .write()),
                file(service, names, new CodecsWriter(service, names).write()));
    }

    /** Generates the three files of a topic interface; its descriptors have their final numbers. */
    public List<SourceText> write(Topics topics, Shapes shapes) {
        var contract = topics.contract();
        var names = new CodecNames(contract, shapes.messages());
        return List.of(
                file(contract, names, new TopicsWriter(topics, names).write()),
                file(contract, names, new CodecsWriter(contract, names).write()),
                file(contract, names, new ShapesWriter(contract, shapes).write()));
    }

    /** Generates the three files of an interface of {@code @Packed} messages. */
    public List<SourceText> writePacked(Topics packed, Shapes shapes) {
        var contract = packed.contract();
        var names = new CodecNames(contract, shapes.messages());
        return List.of(
                file(contract, names, AnyTypesWriter.write(packed, names)),
                file(contract, names, new CodecsWriter(contract, names).write()),
                file(contract, names, new ShapesWriter(contract, shapes).write()));
    }

    /**
     * Generates the DAO and the jOOQ table of a record, and codecs if it has JSON columns; the same
     * for each list of children.
     */
    public List<SourceText> write(Table table, ReleaseNumber defaults) {
        return write(
                table,
                table.javaName(),
                dao -> dao.write(StricterRule.LOSSY_DAO_CALLS.binds(defaults)));
    }

    private List<SourceText> write(Table table, JavaName root, Function<DaoWriter, TypeSpec> dao) {
        var contract = table.contract();
        var names = new CodecNames(contract, new LibraryLinks(contract, "Dao", root));
        var files = new ArrayList<SourceText>();
        files.add(file(contract, names, dao.apply(new DaoWriter(table, names))));
        files.add(file(contract, names, new TableWriter(table).write()));
        if (!contract.methods().isEmpty()) {
            files.add(file(contract, names, new CodecsWriter(contract, names).write()));
        }
        for (var list : table.children()) {
            files.addAll(write(list.table(), root, writer -> writer.write(list, table.javaName())));
        }
        return files;
    }

    /** Generates the class of a {@code @JsonRecord}. */
    public SourceText writeJson(Service contract) {
        var names = new CodecNames(contract);
        return file(contract, names, new JsonRecordWriter(contract, names).write());
    }

    /**
     * Generates the codecs for a gateway's class with {@code @Errors}, and the form that uses them.
     */
    public SourceText writeGatewayErrors(Service contract) {
        var names = new CodecNames(contract);
        var codecs = new CodecsWriter(contract, names).write().toBuilder();
        return file(
                contract, names, codecs.addMethod(ErrorFormCode.method(contract, names)).build());
    }

    /** Generates the builder of a {@code @Buildable} record. */
    public SourceText writeBuilder(TypeElement record) {
        var packageName = ClassName.get(record).packageName();
        return file(packageName, new BuilderWriter(record).write(), true, true);
    }

    private static boolean hasDeprecatedValue(Service service) {
        return service.components().anyMatch(each -> each.origin().isDeprecated())
                || service.methods().stream()
                        .flatMap(each -> each.leaves())
                        .anyMatch(each -> each.origin().isDeprecated());
    }

    /** Whether a type that the service uses has the name of one in {@code java.lang}. */
    private static boolean hidesJavaLang(Service service) {
        return service.declarations().stream()
                .map(declaration -> declaration.javaName().simpleNames().getFirst())
                .anyMatch(JavaWriter::isInJavaLang);
    }

    private static boolean isInJavaLang(String name) {
        return Object.class.getResource(name + ".class") != null;
    }

    private SourceText file(Service service, CodecNames names, TypeSpec type) {
        return file(
                service.javaName().packageName(),
                names.links().addTo(type),
                service.settings().deprecated() || hasDeprecatedValue(service),
                hidesJavaLang(service));
    }

    private SourceText file(
            String packageName, TypeSpec type, boolean allowsDeprecated, boolean importsJavaLang) {
        var builder = type.toBuilder();
        if (isGeneratedVisible) {
            builder.addAnnotation(
                    AnnotationSpec.builder(JavaTypes.className(GENERATED))
                            .addMember("value", "$S", WRITER)
                            .build());
        }
        builder.addAnnotation(ModuleClasses.GENERATED);
        if (allowsDeprecated) {
            builder.addAnnotation(ALLOW_DEPRECATED);
        }
        // Values may be null until they are validated, which a null checker cannot follow.
        builder.addAnnotation(ModuleClasses.NULL_UNMARKED);
        var file =
                JavaFile.builder(packageName, builder.build())
                        .indent("    ")
                        .skipJavaLangImports(!importsJavaLang)
                        .build();
        var text = LineWrapper.wrap(file.toString());
        return new SourceText(new JavaName(packageName, List.of(type.name())), text);
    }
}
