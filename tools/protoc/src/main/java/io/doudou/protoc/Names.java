package io.doudou.protoc;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.SourceVersion;

/**
 * The Java names of the parts of a {@code .proto} file. A name that Java forbids, or that is taken,
 * gets underscores after it until it is free.
 */
final class Names {

    /** Words that are not keywords, but cannot be the name of a type. */
    private static final Set<String> NO_TYPES =
            Set.of("record", "sealed", "permits", "var", "yield", "when");

    /** Methods of every object, which no component of a record may be named after. */
    private static final Set<String> METHODS_OF_OBJECT =
            Set.of(
                    "clone",
                    "finalize",
                    "getClass",
                    "hashCode",
                    "notify",
                    "notifyAll",
                    "toString",
                    "wait");

    /** The endings of the classes that the compiler generates for a service. */
    private static final List<String> COMPANIONS = List.of("Client", "Routes", "Json", "Shapes");

    private Names() {}

    /** The Java package of a file; {@code proto} when it names none. */
    static String packageOf(FileDescriptor file) {
        var option = file.getOptions().getJavaPackage();
        // Google's library has classes such as com.google.protobuf.Type.
        boolean isOfGoogle =
                file.getPackage().equals("google.protobuf") && !Types.areWellKnown(file);
        var name = option.isEmpty() || isOfGoogle ? file.getPackage() : option;
        if (name.isEmpty()) {
            return "proto";
        }
        return Stream.of(name.split("\\.", -1))
                .map(word ->
                        free(
                                word.replaceAll("\\P{javaJavaIdentifierPart}", "_"),
                                SourceVersion::isName))
                .collect(Collectors.joining("."))
                // Only the JDK may define such packages.
                .replaceFirst("^java(?=\\.|$)", "java_");
    }

    private static boolean isType(String name) {
        return SourceVersion.isName(name) && !NO_TYPES.contains(name);
    }

    private static boolean isMember(String name) {
        return SourceVersion.isName(name) && !METHODS_OF_OBJECT.contains(name);
    }

    /** The simple name of a message, an enum or a service. */
    static String type(GenericDescriptor type) {
        var names = enclosing(type);
        return names.get(names.size() - 1);
    }

    /** The name of a message or an enum within its package: {@code Order.Line}. */
    static String relativeName(GenericDescriptor type) {
        return String.join(".", enclosing(type));
    }

    /** The name of the service in a registry: the package, as in the paths of go-micro and gRPC. */
    static String service(ServiceDescriptor service) {
        var packageName = service.getFile().getPackage();
        return packageName.isEmpty() ? service.getName().toLowerCase(Locale.ROOT) : packageName;
    }

    static String method(MethodDescriptor method) {
        return among(
                method.getService().getMethods(),
                method,
                each ->
                        Character.toLowerCase(each.getName().charAt(0))
                                + each.getName().substring(1),
                Names::isMember);
    }

    /** Whether the Java names of a method and its service give its gRPC path. */
    static boolean isReversible(MethodDescriptor method) {
        return capitalised(method(method)).equals(method.getName())
                && type(method.getService()).equals(method.getService().getName())
                && !method.getFile().getPackage().isEmpty()
                && hasFields(method.getService());
    }

    /** The processor knows a service of a {@code .proto} file by the numbers of its own fields. */
    private static boolean hasFields(ServiceDescriptor service) {
        return service.getMethods().stream()
                .flatMap(each -> Stream.of(each.getInputType(), each.getOutputType()))
                .filter(each -> !Types.isWellKnown(each))
                .anyMatch(each -> !each.getFields().isEmpty());
    }

    static String component(FieldDescriptor field) {
        return component(field.getContainingType(), field);
    }

    /** Whether JSON may have the field under its own name, which the compiler cannot derive. */
    static boolean needsProtoName(FieldDescriptor field) {
        var name = field.getName();
        var json = jsonName(field);
        boolean isDerived = name.matches("[a-z]+(_[a-z]{2,})*") && json.equals(component(field));
        return !isDerived && !name.equals(json) && !hasNamesake(field);
    }

    /** Whether another part of the message has that name in some spelling. */
    private static boolean hasNamesake(FieldDescriptor field) {
        var message = field.getContainingType();
        var ofFields =
                message.getFields().stream()
                        .filter(other -> !other.equals(field))
                        .flatMap(other -> Stream.of(other.getName(), other.getJsonName()));
        var letters = field.getName().replace("_", "");
        return Stream.concat(
                        ofFields, message.getRealOneofs().stream().map(OneofDescriptor::getName))
                .anyMatch(other -> other.replace("_", "").equalsIgnoreCase(letters));
    }

    static String component(OneofDescriptor oneof) {
        return component(oneof.getContainingType(), oneof);
    }

    private static String component(Descriptor message, GenericDescriptor part) {
        var parts = new ArrayList<GenericDescriptor>(message.getFields());
        parts.addAll(message.getRealOneofs());
        parts.sort(
                Comparator.comparing(each ->
                        each instanceof FieldDescriptor field
                                && field.getRealContainingOneof() != null));
        return among(parts, part, each -> json(each.getName()), Names::isMember);
    }

    /** Protobuf's JSON name, which proto2 allows two fields to share. */
    static String jsonName(FieldDescriptor field) {
        return among(
                field.getContainingType().getFields(),
                field,
                FieldDescriptor::getJsonName,
                name -> !name.isEmpty());
    }

    static String jsonName(OneofDescriptor oneof) {
        var message = oneof.getContainingType();
        var fields =
                message.getFields().stream()
                        .filter(each -> each.getRealContainingOneof() == null)
                        .map(Names::jsonName)
                        .toList();
        return among(
                message.getRealOneofs(),
                oneof,
                each -> json(each.getName()),
                name -> !fields.contains(name));
    }

    /** The sealed interface of a oneof. */
    static String oneofType(OneofDescriptor oneof) {
        var message = oneof.getContainingType();
        var taken = new HashSet<>(enclosing(message));
        types(message).forEach(each -> taken.add(type(each)));
        return among(
                message.getRealOneofs(),
                oneof,
                each -> capitalised(json(each.getName())),
                name -> isType(name) && !taken.contains(name));
    }

    /** The record that wraps one field of a oneof. */
    static String caseOf(FieldDescriptor field) {
        var oneof = field.getContainingOneof();
        var taken = new HashSet<>(enclosing(field.getContainingType()));
        taken.add(oneofType(oneof));
        return among(
                oneof.getFields(),
                field,
                each -> capitalised(json(each.getName())),
                name -> isType(name) && !taken.contains(name));
    }

    static String constant(EnumValueDescriptor constant) {
        var name = constant.getName();
        return SourceVersion.isName(name)
                ? name
                : among(
                        constant.getType().getValues(),
                        constant,
                        EnumValueDescriptor::getName,
                        SourceVersion::isName);
    }

    /** The name of a generated member, with underscores after it until the file does not use it. */
    static String unused(String wanted, Collection<String> taken) {
        return free(wanted, name -> !taken.contains(name));
    }

    /** The simple names of a type and of those around it, which no type within it may have. */
    static List<String> enclosing(GenericDescriptor type) {
        var outer = outer(type);
        var names = new ArrayList<>(outer == null ? List.of() : enclosing(outer));
        var siblings = outer == null ? types(type.getFile()) : types(outer);
        Predicate<String> isAllowed =
                name ->
                        isType(name)
                                && !names.contains(name)
                                && !(type instanceof ServiceDescriptor
                                        && hasCompanion(name, type.getFile()));
        names.add(
                isAllowed.test(type.getName())
                        ? type.getName()
                        : among(siblings, type, GenericDescriptor::getName, isAllowed));
        return names;
    }

    private static @Nullable Descriptor outer(GenericDescriptor type) {
        if (type instanceof Descriptor message) {
            return message.getContainingType();
        }
        return type instanceof EnumDescriptor constants ? constants.getContainingType() : null;
    }

    /** The top-level types of a file. */
    static List<GenericDescriptor> types(FileDescriptor file) {
        var types = new ArrayList<GenericDescriptor>(file.getEnumTypes());
        types.addAll(file.getMessageTypes());
        types.addAll(file.getServices());
        return types;
    }

    private static List<GenericDescriptor> types(Descriptor message) {
        var types = new ArrayList<GenericDescriptor>(message.getEnumTypes());
        types.addAll(message.getNestedTypes());
        return types;
    }

    private static boolean hasCompanion(String service, FileDescriptor file) {
        var companions = COMPANIONS.stream().map(service::concat).toList();
        return Stream.concat(Stream.of(file), file.getDependencies().stream())
                .filter(each -> packageOf(each).equals(packageOf(file)))
                .flatMap(each -> types(each).stream())
                .anyMatch(each -> companions.contains(each.getName()));
    }

    /**
     * The name of one of several elements that share a scope. Those that can keep theirs choose
     * first.
     */
    private static <T> String among(
            List<T> all, T element, Function<T, String> wanted, Predicate<String> isAllowed) {
        var taken = new HashSet<String>();
        var renamed = new ArrayList<T>();
        for (var each : all) {
            var name = wanted.apply(each);
            if (!isAllowed.test(name) || !taken.add(name)) {
                renamed.add(each);
            } else if (each.equals(element)) {
                return name;
            }
        }
        var name = "";
        for (var each : renamed.subList(0, renamed.indexOf(element) + 1)) {
            name =
                    free(
                            wanted.apply(each),
                            other -> isAllowed.test(other) && !taken.contains(other));
            taken.add(name);
        }
        return name;
    }

    private static String free(String wanted, Predicate<String> isFree) {
        boolean begins =
                !wanted.isEmpty() && Character.isJavaIdentifierStart(wanted.codePointAt(0));
        var name = new StringBuilder(begins ? wanted : "_" + wanted);
        while (!isFree.test(name.toString())) {
            name.append('_');
        }
        return name.toString();
    }

    /** Whether a message is the entry type of a map. */
    static boolean isEntry(Descriptor message) {
        return message.getOptions().getMapEntry();
    }

    /** The default name in protobuf's JSON. */
    static String json(String name) {
        var json = new StringBuilder();
        boolean isCapital = false;
        for (int i = 0; i < name.length(); i++) {
            char each = name.charAt(i);
            if (each == '_') {
                isCapital = true;
            } else {
                json.append(isCapital ? Character.toUpperCase(each) : each);
                isCapital = false;
            }
        }
        return json.length() == 0 ? name : json.toString();
    }

    static String capitalised(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
