package io.doudou.protoc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the imports of one source file: a type gets its simple name if that is unambiguous,
 * otherwise its qualified name. Not thread-safe.
 */
final class Imports {

    private final String packageName;

    /** Simple names that are taken: by types of the package, and by nested types of the file. */
    private final Set<String> inPackage = new HashSet<>();

    private final Set<String> nestedNames = new HashSet<>();
    private final Set<String> used = new TreeSet<>();

    Imports(FileDescriptor file, Collection<FileDescriptor> all) {
        this.packageName = Names.packageOf(file);
        for (var each : all) {
            if (Names.packageOf(each).equals(packageName)) {
                each.getMessageTypes().forEach(type -> inPackage.add(Names.type(type)));
                each.getEnumTypes().forEach(type -> inPackage.add(Names.type(type)));
                each.getServices().forEach(type -> inPackage.add(Names.type(type)));
            }
        }
        file.getMessageTypes().forEach(this::addNested);
        nestedNames.add(RecordMembers.BUILDER);
    }

    private void addNested(Descriptor message) {
        for (var oneof : message.getRealOneofs()) {
            nestedNames.add(Names.oneofType(oneof));
            oneof.getFields().forEach(field -> nestedNames.add(Names.caseOf(field)));
        }
        for (var type : message.getEnumTypes()) {
            nestedNames.add(Names.type(type));
        }
        for (var type : message.getNestedTypes()) {
            nestedNames.add(Names.type(type));
            addNested(type);
        }
    }

    /** The name of a library type, by its canonical name. */
    String of(String canonicalName) {
        int dot = canonicalName.lastIndexOf('.');
        var simple = canonicalName.substring(dot + 1);
        if (dot < 0) {
            return canonicalName;
        }
        var isImported =
                used.stream()
                        .anyMatch(
                                each -> each.endsWith("." + simple) && !each.equals(canonicalName));
        if (isImported || inPackage.contains(simple) || nestedNames.contains(simple)) {
            return canonicalName;
        }
        if (!canonicalName.equals("java.lang." + simple)) {
            used.add(canonicalName);
        }
        return simple;
    }

    /** The name of a message or enum of a {@code .proto} file. */
    String of(GenericDescriptor type) {
        if (type.getFullName().equals("google.protobuf.NullValue")) {
            return of("io.doudou.wellknown.NullValue");
        }
        var from = Names.packageOf(type.getFile());
        var name = Names.relativeName(type);
        int dot = name.indexOf('.');
        var outermost = dot < 0 ? name : name.substring(0, dot);
        var rest = dot < 0 ? "" : name.substring(dot);
        if (!from.equals(packageName)) {
            return of(from + "." + outermost) + rest;
        }
        return nestedNames.contains(outermost) ? from + "." + name : name;
    }

    /** An annotation of Doudou with a string, which must be escaped already. */
    String annotation(String name, String value) {
        return "@" + of("io.doudou.service." + name) + "(\"" + value + "\")";
    }

    /** Canonical names, sorted. */
    Set<String> used() {
        return used;
    }
}
