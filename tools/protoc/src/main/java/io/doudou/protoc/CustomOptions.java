package io.doudou.protoc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Message;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Finds the custom options that files use. They have no effect here, although they may be rules for
 * validation or access. Not thread-safe.
 */
final class CustomOptions {

    /** Options that are served, or that only concern documentation and other languages' code. */
    private static final Pattern HARMLESS =
            Pattern.compile(
                    "google\\.api\\.(http|method_signature|default_host|resource\\w*)"
                        + "|(grpc\\.gateway|gnostic|openapi|gogoproto|scalapb|udpa\\.annotations|xds\\.annotations)\\..*");

    /** The full names of the declared options, by {@link #key}. */
    private final Map<String, String> names = new HashMap<>();

    private final Map<String, List<GenericDescriptor>> uses = new LinkedHashMap<>();

    private CustomOptions() {}

    /**
     * One warning for each option, at its first use.
     *
     * @param known these files, and all that they import
     */
    static List<String> warnings(List<FileDescriptor> files, Collection<FileDescriptor> known) {
        var options = new CustomOptions();
        known.forEach(file -> options.declare(file.getExtensions(), file.getMessageTypes()));
        files.forEach(options::visit);
        return options.uses.entrySet().stream()
                .filter(each -> !HARMLESS.matcher(each.getKey()).matches())
                .map(each -> warning(each.getKey(), each.getValue()))
                .toList();
    }

    private void declare(List<FieldDescriptor> extensions, List<Descriptor> messages) {
        extensions.forEach(each ->
                names.put(key(each.getContainingType(), each.getNumber()), each.getFullName()));
        messages.forEach(each -> declare(each.getExtensions(), each.getNestedTypes()));
    }

    private static String key(Descriptor options, int number) {
        return options.getName() + " " + number;
    }

    private void visit(FileDescriptor file) {
        note(file, file.getOptions());
        file.getMessageTypes().forEach(this::visit);
        file.getEnumTypes().forEach(this::visit);
        for (var service : file.getServices()) {
            note(service, service.getOptions());
            service.getMethods().forEach(method -> note(method, method.getOptions()));
        }
    }

    private void visit(Descriptor message) {
        note(message, message.getOptions());
        message.getFields().forEach(field -> note(field, field.getOptions()));
        message.getRealOneofs().forEach(oneof -> note(oneof, oneof.getOptions()));
        message.getNestedTypes().forEach(this::visit);
        message.getEnumTypes().forEach(this::visit);
    }

    private void visit(EnumDescriptor type) {
        note(type, type.getOptions());
        type.getValues().forEach(constant -> note(constant, constant.getOptions()));
    }

    private void note(GenericDescriptor element, Message options) {
        for (int number : options.getUnknownFields().asMap().keySet()) {
            var name = names.get(key(options.getDescriptorForType(), number));
            if (name != null) {
                uses.computeIfAbsent(name, first -> new ArrayList<>()).add(element);
            }
        }
    }

    private static String warning(String option, List<GenericDescriptor> elements) {
        var first = elements.get(0);
        return "%s: warning: the option (%s) has no effect%s; if it is a rule for validation or access, check it in the method or in a filter"
                .formatted(
                        new ProtoSourceInfo(first.getFile()).position(first),
                        option,
                        elements.size() == 1 ? "" : " in its " + elements.size() + " places");
    }
}
