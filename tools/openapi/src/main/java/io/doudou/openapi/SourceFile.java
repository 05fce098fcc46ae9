package io.doudou.openapi;

import io.doudou.openapi.Declaration.ChoiceType;
import io.doudou.openapi.Declaration.Component;
import io.doudou.openapi.Declaration.EnumType;
import io.doudou.openapi.Declaration.RecordType;
import io.doudou.openapi.DocumentSources.ServiceType;
import io.doudou.openapi.Method.Annotation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a Java source file with one top-level type and its nested types. Not thread-safe. */
final class SourceFile {

    private static final int COLUMNS_MAX = 100;
    private static final String INDENT = "    ";

    /** An annotation within a type. */
    private static final Pattern TYPE_ANNOTATION =
            Pattern.compile("@((?:jakarta|io\\.doudou)\\.[\\w.]+)");

    /** Characters that editors do not show, or that change how they show the rest of a line. */
    static final Pattern CONTROL =
            Pattern.compile("[\\p{Cc}\\p{Cs}\\u2028-\\u202e\\u2066-\\u2069\\ufeff]");

    private static final String ERROR_BODY = "io.doudou.fault.ErrorBody";
    private static final String FAULT = "io.doudou.fault.Fault";

    private final StringBuilder body = new StringBuilder();
    private final Set<String> imports = new TreeSet<>();
    private int depth;

    private final Map<String, List<String>> choices;
    private final Set<String> topLevel;

    /** The names of the nested types that are visible in the part that is being written. */
    private final List<String> visible = new ArrayList<>();

    /**
     * An empty file.
     *
     * @param choices the sealed interfaces of the package, by the records that implement them
     * @param topLevel the names of the top-level types of the package
     */
    SourceFile(Map<String, List<String>> choices, Set<String> topLevel) {
        this.choices = choices;
        this.topLevel = topLevel;
    }

    String text(String packageName) {
        var header = new StringBuilder();
        if (!packageName.isEmpty()) {
            header.append("package ").append(packageName).append(";\n\n");
        }
        imports.forEach(each -> header.append("import ").append(each).append(";\n"));
        return header.append(imports.isEmpty() ? "" : "\n").append(body).toString();
    }

    // --- Interfaces ------------------------------------------------------------------------------

    SourceFile service(ServiceType service, String path, Side side, boolean hasFormerTypes) {
        doc(service.doc(), Map.of());
        annotation(new Annotation("Service"));
        if (side == Side.CALLER) {
            annotation(new Annotation("Remote"));
        }
        if (side == Side.CALLER && !hasFormerTypes) {
            annotation(new Annotation("ExactNumbers"));
        }
        if (!path.isEmpty()) {
            annotation(new Annotation("Path", path));
        }
        if (side == Side.SERVER) {
            annotation(Component.OMIT_NULL);
        }
        service.errors().forEach(this::annotation);
        service.roles().ifPresent(this::annotation);
        open("public interface " + service.name());
        service.scope().declarations().forEach(each -> visible.add(each.name()));
        var shortCalls = new ArrayList<ShortCalls>();
        for (var method : service.methods()) {
            blankLine();
            method(
                    method,
                    service.roles().stream().toList(),
                    service.responses().getOrDefault(method.name(), Map.of()));
            if (side == Side.CALLER) {
                shortCalls.add(new ShortCalls(this, method, service.scope()));
                shortCalls.getLast().writeOverloads();
            }
        }
        shortCalls.forEach(ShortCalls::writeOptions);
        nestedTypes(service.scope().declarations(), "");
        return close();
    }

    private void method(Method method, List<Annotation> inherited, Map<String, String> responses) {
        var parameters = new LinkedHashMap<String, String>();
        method.parameters().forEach(each -> parameters.put(each.name(), each.doc()));
        doc(method.doc(), parameters, responseTags(method, responses));
        annotation(method.route());
        method.annotations().stream()
                .filter(each -> !inherited.contains(each))
                .forEach(this::annotation);
        list(
                type(method.result().withNullable()) + " " + method.name(),
                method.parameters().stream().map(this::parameter).toList(),
                ";");
    }

    /** The tags from which the generator writes the responses of the service's own document. */
    private Map<String, String> responseTags(Method method, Map<String, String> responses) {
        var tags = new LinkedHashMap<String, String>();
        for (var each : new TreeMap<>(responses).entrySet()) {
            var text = each.getValue();
            if (!each.getKey().isEmpty()) {
                var tag = "@throws " + imported(FAULT) + " " + each.getKey() + " ";
                tags.put(tag, text.isBlank() ? "A failure." : text);
            } else if (!method.result().equals(JavaType.VOID)) {
                tags.put("@return ", text);
            }
        }
        return tags;
    }

    private String parameter(Method.Parameter parameter) {
        return inlineAnnotations(parameter.annotations())
                + type(parameter.type().withNullable())
                + " "
                + parameter.name();
    }

    /** Annotations in front of a type. */
    private String inlineAnnotations(List<Annotation> annotations) {
        return annotations.stream().map(each -> text(each) + " ").collect(Collectors.joining());
    }

    // --- Types -----------------------------------------------------------------------------------

    SourceFile declaration(Declaration declaration) {
        return declaration(declaration, "public ");
    }

    private SourceFile declaration(Declaration declaration, String modifiers) {
        switch (declaration) {
            case RecordType record -> {
                int outside = visible.size();
                record.nestedTypes().forEach(each -> visible.add(each.name()));
                record(record, modifiers);
                visible.subList(outside, visible.size()).clear();
            }
            case EnumType constants -> constants(constants, modifiers);
            case ChoiceType choice -> choice(choice, modifiers);
        }
        return this;
    }

    private void choice(ChoiceType choice, String modifiers) {
        doc(choice.doc(), Map.of());
        if (!choice.discriminator().equals("type")) {
            annotation(new Annotation("JsonName", choice.discriminator()));
        }
        if (choice.open().filter(ChoiceType.Open::mayOverlap).isPresent()) {
            annotation(new Annotation("AnyOf"));
        }
        var unknown = choice.open().map(_ -> unknownName());
        var records = new ArrayList<>(choice.records());
        unknown.ifPresent(each -> records.add(choice.name() + "." + each));
        var header =
                modifiers
                        + "sealed interface "
                        + choice.name()
                        + implementing(" extends ", choice.name());
        var permitted =
                "permits " + String.join(", ", records) + (unknown.isEmpty() ? " {}" : " {");
        int width = COLUMNS_MAX - INDENT.length() * depth;
        if (header.length() + permitted.length() < width) {
            line(header + " " + permitted);
        } else {
            line(header);
            JavaDoc.wrapped(permitted, width - 2 * INDENT.length(), INDENT)
                    .forEach(each -> line(INDENT.repeat(2) + each));
        }
        unknown.ifPresent(each -> unknown(each, choice));
    }

    /** The records of a choice inherit this name, so it must hide no type of the package. */
    private String unknownName() {
        var name = "Unknown";
        for (int i = 1; isDeclared(name); i++) {
            name = "UnknownAlternative" + (i == 1 ? "" : i);
        }
        return name;
    }

    private void unknown(String name, ChoiceType choice) {
        depth++;
        line("/** An alternative that the document does not describe, with all its members. */");
        annotation(new Annotation("IfUnknown"));
        var members = type(JavaType.ANYTHING.inMap());
        list(
                "record " + name,
                List.of(text(Component.OTHER_MEMBERS) + " " + members + " members"),
                " implements " + choice.name() + " {}");
        close();
    }

    private void record(RecordType record, String modifiers) {
        var parameters = new LinkedHashMap<String, String>();
        var nestedDocs = record.nestedTypes().stream().map(Declaration::doc).toList();
        record.components().stream()
                .filter(each -> !nestedDocs.contains(each.doc()))
                .forEach(each -> parameters.put(each.name(), each.doc()));
        doc(record.doc(), parameters);
        record.annotations().forEach(this::annotation);
        boolean hasBuilder = RecordBuilder.isUseful(record);
        boolean asksAll = record.components().stream().allMatch(Component::isAsked);
        boolean hasBody =
                hasBuilder
                        || !asksAll
                        || !record.secrets().isEmpty()
                        || !record.nestedTypes().isEmpty()
                        || !record.faultArguments().isEmpty();
        boolean omitsAllNulls =
                record.components().stream().anyMatch(Component::omitsNull)
                        && record.components().stream().noneMatch(Component::isChange)
                        && record.components().stream()
                                .allMatch(each -> each.omitsNull() || !each.type().nullable());
        if (omitsAllNulls) {
            annotation(Component.OMIT_NULL);
        }
        list(
                modifiers + "record " + record.name(),
                record.components().stream().map(each -> component(each, omitsAllNulls)).toList(),
                interfaces(record) + (hasBody ? " {" : " {}"));
        if (hasBody) {
            depth++;
            if (!asksAll) {
                constructor(record);
            }
            if (!record.faultArguments().isEmpty()) {
                factory(record);
            }
            if (!record.secrets().isEmpty()) {
                SecretMembers.writeToString(this, record);
            }
            nestedTypes(record.nestedTypes(), "public ");
            if (hasBuilder) {
                new RecordBuilder(this, record).write();
            }
            close();
        }
    }

    /** Writes the constructor without the components that only the service fills. */
    private void constructor(RecordType record) {
        line("/** A new value to send. */");
        var asked = record.components().stream().filter(Component::isAsked);
        open(
                "public " + record.name(),
                asked.map(each -> type(each.type().withNullable()) + " " + each.name()).toList());
        call("this", record.components().stream().map(this::argument).toList());
        close();
    }

    private String argument(Component component) {
        if (component.isAsked()) {
            return component.name();
        }
        return component.isRemainder() ? type(component.type()) + ".NONE" : "null";
    }

    private String interfaces(RecordType record) {
        var choices = implementing(" implements ", record.name());
        return record.faultArguments().isEmpty()
                ? choices
                : choices + (choices.isEmpty() ? " implements " : ", ") + imported(ERROR_BODY);
    }

    /** Writes the factory method of an error record. */
    private void factory(RecordType error) {
        line("/** Converts a fault to the error that the document describes. */");
        open("public static " + error.name() + " of(" + imported(FAULT) + " fault, String path)");
        list("return new " + error.name(), error.faultArguments(), ";");
        close();
        Stream.of("java.time.Instant", "java.util.List", "java.util.Map")
                .filter(each -> error.faultArguments().toString().contains(simple(each) + "."))
                .forEach(imports::add);
    }

    private String implementing(String word, String name) {
        // A nested type implements none, but may share its name with a type that does.
        var all = depth > 0 ? List.<String>of() : choices.getOrDefault(name, List.of());
        return all.isEmpty() ? "" : word + String.join(", ", all);
    }

    private String component(Component component, boolean omitsAllNulls) {
        var annotations = new ArrayList<Annotation>();
        if (!component.name().equals(component.wireName())) {
            annotations.add(new Annotation("JsonName", component.wireName()));
        }
        annotations.addAll(component.constraints());
        if (omitsAllNulls) {
            annotations.remove(Component.OMIT_NULL);
        }
        return inlineAnnotations(annotations)
                + type(component.type().withNullable())
                + " "
                + component.name();
    }

    private void constants(EnumType type, String modifiers) {
        doc(type.doc(), Map.of());
        open(modifiers + "enum " + type.name());
        for (var iterator = type.constants().iterator(); iterator.hasNext(); ) {
            var constant = iterator.next();
            doc(constant.doc(), Map.of());
            if (!constant.name().equals(constant.wireName())) {
                annotation(new Annotation("JsonName", constant.wireName()));
            }
            line(constant.name() + (iterator.hasNext() || type.isReceived() ? "," : ""));
        }
        if (type.isReceived()) {
            fallback(type);
        }
        close();
    }

    /** Not {@code UNKNOWN}, which many documents have as a value. */
    private void fallback(EnumType type) {
        var taken = new TreeSet<String>();
        type.constants().forEach(each -> taken.addAll(List.of(each.name(), each.wireName())));
        line("/** A value that the document does not list. It cannot be sent. */");
        annotation(new Annotation("IfUnknown"));
        annotation(Component.NOT_SENT);
        line(Names.uniqueMember("UNRECOGNIZED", taken));
    }

    private void nestedTypes(List<Declaration> declarations, String modifiers) {
        for (var each : declarations) {
            blankLine();
            declaration(each, modifiers);
        }
    }

    // --- Text ------------------------------------------------------------------------------------

    String type(JavaType type) {
        var text = type.text();
        for (var each : type.imports()) {
            int dot = each.lastIndexOf('.') + 1;
            var simple = each.substring(dot);
            if (isDeclared(simple)) {
                var written = Pattern.compile("(?<![\\w.])(@Nullable )?" + simple + "\\b");
                var qualified = each.substring(0, dot) + "$1" + simple;
                // A Change is outermost, and may hold the document's own type of that name.
                text =
                        each.equals(JavaType.CHANGE)
                                ? written.matcher(text).replaceFirst(qualified)
                                : written.matcher(text).replaceAll(qualified);
            } else {
                imports.add(each);
            }
        }
        if (text.startsWith(JavaType.REPLY) && !isDeclared("Reply")) {
            imports.add(JavaType.REPLY);
            text = text.replace(JavaType.REPLY, "Reply");
        }
        return TYPE_ANNOTATION
                .matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(text(new Annotation(found.group(1), null, true))));
    }

    private void annotation(Annotation annotation) {
        line(text(annotation));
    }

    /** Imported, unless a type of the document has the same name. */
    private String text(Annotation annotation) {
        return "@" + imported(annotation.canonicalName()) + annotation.arguments();
    }

    /** The name of a library type, fully qualified if the document has the same name. */
    String imported(String canonicalName) {
        var simple = simple(canonicalName);
        if (isDeclared(simple)) {
            return canonicalName;
        }
        if (!canonicalName.equals("java.lang." + simple)) {
            imports.add(canonicalName);
        }
        return simple;
    }

    private boolean isDeclared(String name) {
        return topLevel.contains(name) || visible.contains(name);
    }

    private static String simple(String canonicalName) {
        return canonicalName.substring(canonicalName.lastIndexOf('.') + 1);
    }

    void open(String line) {
        line(line + " {");
        depth++;
    }

    /** Opens a method. */
    void open(String begin, List<String> parameters) {
        list(begin, parameters, " {");
        depth++;
    }

    /** Writes a call with short arguments, as many on each line as fit. */
    void call(String begin, List<String> arguments) {
        var all = String.join(", ", arguments) + ");";
        int width = COLUMNS_MAX - INDENT.length() * depth;
        if (begin.length() + all.length() < width) {
            line(begin + "(" + all);
            return;
        }
        line(begin + "(");
        JavaDoc.wrapped(all, width - 2 * INDENT.length(), "")
                .forEach(each -> line(INDENT.repeat(2) + each));
    }

    SourceFile close() {
        depth--;
        line("}");
        return this;
    }

    /** An empty line, except after the brace that opens a type. */
    void blankLine() {
        if (body.charAt(body.length() - 2) != '{') {
            body.append('\n');
        }
    }

    void line(String line) {
        body.append(INDENT.repeat(depth)).append(line).append('\n');
    }

    /** Writes a list in parentheses: on one line if it fits, otherwise one item per line. */
    void list(String begin, List<String> parts, String end) {
        var line = begin + "(" + String.join(", ", parts) + ")" + end;
        boolean isShort = INDENT.length() * depth + line.length() <= COLUMNS_MAX;
        if (parts.isEmpty() || (isShort && !line.contains("\n"))) {
            line(line);
            return;
        }
        line(begin + "(");
        for (int i = 0; i < parts.size(); i++) {
            boolean isLast = i == parts.size() - 1;
            var part = parts.get(i).replace("\n", "\n" + INDENT.repeat(depth + 2));
            line(INDENT.repeat(2) + part + (isLast ? ")" + end : ","));
        }
    }

    /** Writes a doc comment with a tag for each parameter. */
    void doc(String text, Map<String, String> parameters) {
        doc(text, parameters, Map.of());
    }

    /** As above, with the texts of further tags. */
    private void doc(String text, Map<String, String> parameters, Map<String, String> others) {
        var tags = new LinkedHashMap<String, String>();
        parameters.forEach((name, each) -> tags.put("@param " + name + " ", each));
        tags.putAll(others);
        int width = COLUMNS_MAX - " * ".length() - INDENT.length() * depth;
        var lines = new ArrayList<>(JavaDoc.lines("", text, width));
        boolean isFirst = !lines.isEmpty();
        for (var each : tags.entrySet()) {
            var tag = JavaDoc.lines(each.getKey(), each.getValue(), width);
            if (isFirst && !tag.isEmpty()) {
                lines.add("");
                isFirst = false;
            }
            lines.addAll(tag);
        }
        if (lines.isEmpty()) {
            return;
        }
        if (lines.size() == 1 && lines.getFirst().length() < width - 3) {
            line("/** " + lines.getFirst() + " */");
            return;
        }
        line("/**");
        lines.forEach(each -> line(each.isEmpty() ? " *" : " * " + each));
        line(" */");
    }

    /** Quotes a string as a Java literal. */
    static String quoted(String text) {
        var escaped =
                text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\t", "\\t");
        var printable =
                CONTROL.matcher(escaped)
                        .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
        return "\"" + printable + "\"";
    }
}
