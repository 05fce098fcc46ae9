package io.doudou.protoc;

import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorRequest;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorResponse;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Handles a request of {@code protoc}: returns the sources of all files, or all their problems. */
final class Generation {

    private static final int FEATURES =
            CodeGeneratorResponse.Feature.FEATURE_PROTO3_OPTIONAL_VALUE
                    | CodeGeneratorResponse.Feature.FEATURE_SUPPORTS_EDITIONS_VALUE;

    private Generation() {}

    static CodeGeneratorResponse respond(CodeGeneratorRequest request) {
        var response =
                CodeGeneratorResponse.newBuilder()
                        .setSupportedFeatures(FEATURES)
                        .setMinimumEdition(Edition.EDITION_PROTO2_VALUE)
                        .setMaximumEdition(Edition.EDITION_2024_VALUE);
        var defaults = Defaults.of(request.getParameter());
        var known = link(request.getProtoFileList());
        var wanted = request.getFileToGenerateList().stream().map(known::get).toList();
        var problems = new ArrayList<String>();
        wanted.forEach(file -> problems.addAll(Checks.of(file, defaults)));
        if (!problems.isEmpty()) {
            return response.setError(String.join("\n", problems)).build();
        }
        for (var file : wanted) {
            response.addAllFile(JavaSourceFiles.of(file, known.values(), defaults));
        }
        return response.build();
    }

    /** Files by their names; {@code protoc} lists each after those that it imports. */
    static Map<String, FileDescriptor> link(List<FileDescriptorProto> files) {
        var linked = new LinkedHashMap<String, FileDescriptor>();
        for (var file : files) {
            var imports =
                    file.getDependencyList().stream()
                            .map(linked::get)
                            .toArray(FileDescriptor[]::new);
            try {
                linked.put(file.getName(), FileDescriptor.buildFrom(file, imports));
            } catch (DescriptorValidationException wrong) {
                throw new IllegalArgumentException(file.getName() + " is not valid", wrong);
            }
        }
        return linked;
    }
}
