package io.doudou.generator.write;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.TypeSpec;

import io.doudou.generator.model.JavaName;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Topics;
import io.doudou.generator.shape.Shapes;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes the Java classes of one service, topic interface or {@code @Table} record. */
public final class JavaWriter {

    /** The {@code @Generated} annotation, which not every module can read. */
    public static final JavaName GENERATED =
            new JavaName("javax.annotation.processing", List.of("Generated"));

    static final AnnotationSpec ALLOW_DEPRECATED =
            AnnotationSpec.builder(SuppressWarnings.class)
                    .addMember("value", "{$S, $S}", "deprecation", "removal")
                    .build();

    private static final String WRITER = "io.doudou.generator";

    private final Service service;
    private final boolean isGeneratedVisible;

    private JavaWriter(Service service, boolean isGeneratedVisible) {
        this.service = service;
        this.isGeneratedVisible = isGeneratedVisible;
    }

    /**
     * Generates the four files of a service.
     *
     * @param shapes its message descriptors with their final field numbers
     * @param isGeneratedVisible whether the service's module can see {@link #GENERATED}
     */
    public static List<SourceText> write(
            Service service, Shapes shapes, boolean isGeneratedVisible) {
        var names = new CodecNames(service);
        var writer = new JavaWriter(service, isGeneratedVisible);
        return Stream.of(
                        new RoutesWriter(service, names).write(),
                        new ClientWriter(service, names).write(),
                        new CodecsWriter(service, names).write(),
                        new ShapesWriter(service, shapes).write())
                .map(writer::file)
                .toList();
    }

    /**
     * Generates the client and codecs of a {@code @Remote} service.
     *
     * @param isGeneratedVisible whether the service's module can see {@link #GENERATED}
     */
    public static List<SourceText> writeClient(Service service, boolean isGeneratedVisible) {
        var names = new CodecNames(service);
        var writer = new JavaWriter(service, isGeneratedVisible);
        return Stream.of(
                        new ClientWriter(service, names).write(),
                        new CodecsWriter(service, names).write())
                .map(writer::file)
                .toList();
    }

    /**
     * Generates the three files of a topic interface.
     *
     * @param shapes the message descriptors of its events, with their final field numbers
     * @param isGeneratedVisible whether the interface's module can see {@link #GENERATED}
     */
    public static List<SourceText> write(Topics topics, Shapes shapes, boolean isGeneratedVisible) {
        var contract = topics.contract();
        var names = new CodecNames(contract);
        var writer = new JavaWriter(contract, isGeneratedVisible);
        return Stream.of(
                        new TopicsWriter(topics, names).write(),
                        new CodecsWriter(contract, names).write(),
                        new ShapesWriter(contract, shapes).write())
                .map(writer::file)
                .toList();
    }

    /**
     * Generates the files of a {@code @Table} record: its DAO, its jOOQ table, and codecs if it has
     * JSON columns.
     *
     * @param isGeneratedVisible whether the record's module can see {@link #GENERATED}
     */
    public static List<SourceText> write(Table table, boolean isGeneratedVisible) {
        var contract = table.contract();
        var names = new CodecNames(contract);
        var writer = new JavaWriter(contract, isGeneratedVisible);
        var types = new ArrayList<TypeSpec>();
        types.add(new DaoWriter(table, names).write());
        types.add(new TableWriter(table).write());
        if (!contract.methods().isEmpty()) {
            types.add(new CodecsWriter(contract, names).write());
        }
        return types.stream().map(writer::file).toList();
    }

    /** Whether a type that the service uses has the name of one in {@code java.lang}. */
    private boolean hidesJavaLang() {
        return service.declarations().stream()
                .map(declaration -> declaration.javaName().simpleNames().getFirst())
                .anyMatch(JavaWriter::isInJavaLang);
    }

    private static boolean isInJavaLang(String name) {
        return Object.class.getResource(name + ".class") != null;
    }

    private SourceText file(TypeSpec type) {
        var builder = type.toBuilder();
        if (isGeneratedVisible) {
            builder.addAnnotation(
                    AnnotationSpec.builder(JavaTypes.className(GENERATED))
                            .addMember("value", "$S", WRITER)
                            .build());
        }
        if (service.settings().deprecated()) {
            builder.addAnnotation(ALLOW_DEPRECATED);
        }
        // Values may be null until they are validated, which a null checker cannot follow.
        builder.addAnnotation(ModuleClasses.NULL_UNMARKED);
        var packageName = service.javaName().packageName();
        var file =
                JavaFile.builder(packageName, builder.build())
                        .indent("    ")
                        .skipJavaLangImports(!hidesJavaLang())
                        .build();
        var text = LineWrapper.wrap(file.toString());
        return new SourceText(new JavaName(packageName, List.of(type.name())), text);
    }
}
