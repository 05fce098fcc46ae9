package io.doudou.protoc;

import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorRequest;
import com.google.protobuf.compiler.PluginProtos.CodeGeneratorResponse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Handles a request of {@code protoc}: returns the sources of all files, or all their problems. */
final class Generation {

    private static final int FEATURES =
            CodeGeneratorResponse.Feature.FEATURE_PROTO3_OPTIONAL_VALUE
                    | CodeGeneratorResponse.Feature.FEATURE_SUPPORTS_EDITIONS_VALUE;

    /** The option that also generates the types of imported files, where they are used. */
    private static final String IMPORTS = "imports=generate";

    private Generation() {}

    static CodeGeneratorResponse respond(CodeGeneratorRequest request) {
        return respond(request, warning -> {});
    }

    static CodeGeneratorResponse respond(CodeGeneratorRequest request, Consumer<String> warnings) {
        var response =
                CodeGeneratorResponse.newBuilder()
                        .setSupportedFeatures(FEATURES)
                        .setMinimumEdition(Edition.EDITION_PROTO2_VALUE)
                        .setMaximumEdition(Edition.EDITION_2024_VALUE);

        try {
            return generate(request, response, warnings).build();
        } catch (InternalFailure defect) {
            return response.clearFile().setError(String.valueOf(defect.getMessage())).build();
        }
    }

    private static CodeGeneratorResponse.Builder generate(
            CodeGeneratorRequest request,
            CodeGeneratorResponse.Builder response,
            Consumer<String> warnings) {
        var options =
                new ArrayList<>(List.of(request.getParameter().strip().split("\\s*,\\s*", -1)));
        boolean hasImports = options.remove(IMPORTS);
        var defaults = Defaults.of(String.join(",", options));
        Defaults.warning(String.join(",", options)).ifPresent(warnings);
        var known = link(request.getProtoFileList());
        var named = request.getFileToGenerateList().stream().map(known::get).toList();
        var wanted = hasImports ? UsedImports.with(named) : named;
        var problems = new ArrayList<>(duplicates(wanted));
        wanted.forEach(
                file -> InternalFailure.at(file, () -> problems.addAll(Checks.of(file, defaults))));
        if (!problems.isEmpty()) {
            return response.setError(String.join("\n", problems));
        }
        var routes = new RoutePlan(named, defaults);
        routes.warnings().forEach(warnings);
        CustomOptions.warnings(wanted, known.values()).forEach(warnings);
        wanted.forEach(file ->
                response.addAllFile(JavaSourceFiles.of(file, known.values(), defaults, routes)));
        return response;
    }

    /** Types of different packages can meet in one {@code java_package}. */
    private static List<String> duplicates(List<FileDescriptor> files) {
        var problems = new ArrayList<String>();
        var owners = new HashMap<String, String>();
        for (var file : files) {
            for (var type : Names.types(file)) {
                var name = Names.packageOf(file) + "." + Names.type(type);
                var other = owners.putIfAbsent(name, type.getFullName());
                if (other != null) {
                    problems.add(
                            "%s: %s and %s would both be %s: give one file another java_package"
                                    .formatted(
                                            new ProtoSourceInfo(file).position(type),
                                            other,
                                            type.getFullName(),
                                            name));
                }
            }
        }
        return problems;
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
