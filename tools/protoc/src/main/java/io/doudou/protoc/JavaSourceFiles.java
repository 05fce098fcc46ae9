package io.doudou.protoc;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorResponse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;

/** The Java sources of a {@code .proto} file: one for each message, enum and service. */
final class JavaSourceFiles {

    private final FileDescriptor file;
    private final Collection<FileDescriptor> all;
    private final ProtoSourceInfo comments;
    private final Defaults defaults;
    private final List<CodeGeneratorResponse.File> files = new ArrayList<>();

    private JavaSourceFiles(
            FileDescriptor file, Collection<FileDescriptor> all, Defaults defaults) {
        this.defaults = defaults;
        this.file = file;
        this.all = all;
        this.comments = new ProtoSourceInfo(file);
    }

    /**
     * The sources of a valid file.
     *
     * @param all the known files
     */
    static List<CodeGeneratorResponse.File> of(
            FileDescriptor file,
            Collection<FileDescriptor> all,
            Defaults defaults,
            RoutePlan routes) {
        var files = new JavaSourceFiles(file, all, defaults);
        for (var type : file.getEnumTypes()) {
            files.add(type, (text, writer) -> writer.write(type, text));
        }
        for (var type : file.getMessageTypes()) {
            files.add(type, (text, writer) -> writer.write(type, text));
        }
        for (var type : routes.services(file)) {
            files.add(type, (text, writer) -> writer.write(type, routes, text));
        }
        return files.files;
    }

    private void add(GenericDescriptor type, BiConsumer<JavaText, Writer> writing) {
        InternalFailure.at(type, () -> add(Names.type(type), writing));
    }

    private void add(String name, BiConsumer<JavaText, Writer> writing) {
        var imports = new Imports(file, all);
        var body = new JavaText();
        writing.accept(body, new Writer(comments, imports, defaults));
        var packageName = Names.packageOf(file);
        var header = new JavaText();
        header.line("// Written by protoc-gen-doudou. Do not edit; see " + file.getName() + ".");
        header.line("package " + packageName + ";");
        header.line("");
        imports.used().forEach(each -> header.line("import " + each + ";"));
        if (!imports.used().isEmpty()) {
            header.line("");
        }
        files.add(
                CodeGeneratorResponse.File.newBuilder()
                        .setName(packageName.replace('.', '/') + "/" + name + ".java")
                        .setContent(header + body.toString())
                        .build());
    }
}
