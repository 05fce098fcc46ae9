package io.doudou.protoc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One binding of a method's option {@code google.api.http}.
 *
 * @param verb in capitals; empty if the rule has none
 * @param body the name of a field, a star, or empty
 */
record HttpRule(
        MethodDescriptor method, String verb, String path, String body, String responseBody) {

    /** The number of the option (google/api/annotations.proto). */
    private static final int OPTION = 72295728;

    /** The fields of an {@code HttpRule} that are a verb (google/api/http.proto). */
    private static final Map<Integer, String> VERBS =
            Map.of(2, "GET", 3, "PUT", 4, "POST", 5, "DELETE", 6, "PATCH");

    private static final int BODY = 7;
    private static final int ADDITIONAL_BINDINGS = 11;
    private static final int RESPONSE_BODY = 12;

    private static final String WORD = "[A-Za-z0-9._~!$&'()+,;=:@-]+";
    private static final Pattern SHAPE =
            Pattern.compile("(/(" + WORD + "|\\*))*(/|/\\*:[\\w.~-]+)?");
    private static final Pattern PLAIN = Pattern.compile("(/(" + WORD + "|\\{\\w+}))+/?");
    private static final Pattern VARIABLE = Pattern.compile("(?<=/)\\{([\\w.]+)(?:=([^{}]+))?}");

    /** The first rule of a method, then its additional bindings; none without the option. */
    static List<HttpRule> of(MethodDescriptor method) {
        var parts =
                method.getOptions().getUnknownFields().getField(OPTION).getLengthDelimitedList();
        var rules = new ArrayList<HttpRule>();
        if (!parts.isEmpty()) {
            // An option may be set field by field.
            add(method, ByteString.copyFrom(parts), rules);
        }
        return rules;
    }

    private static void add(MethodDescriptor method, ByteString bytes, List<HttpRule> rules) {
        UnknownFieldSet rule;
        try {
            rule = UnknownFieldSet.parseFrom(bytes);
        } catch (InvalidProtocolBufferException wrong) {
            rule = UnknownFieldSet.getDefaultInstance(); // It is reported as one without a verb.
        }
        int verb = VERBS.keySet().stream().sorted().filter(rule::hasField).findFirst().orElse(0);
        rules.add(
                new HttpRule(
                        method,
                        VERBS.getOrDefault(verb, ""),
                        text(rule, verb),
                        text(rule, BODY),
                        text(rule, RESPONSE_BODY)));
        rule.getField(ADDITIONAL_BINDINGS)
                .getLengthDelimitedList()
                .forEach(each -> add(method, each, rules));
    }

    private static String text(UnknownFieldSet rule, int field) {
        var values = rule.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? "" : values.get(values.size() - 1).toStringUtf8();
    }

    /** Verb and path with a star for each variable segment; equal for rules that compete. */
    String key() {
        return verb + " " + shape().replaceFirst("(?<=.)/$", "");
    }

    private String shape() {
        return VARIABLE.matcher(path).replaceAll(each -> each.group(2) == null ? "*" : "$2");
    }

    /** Why the rule cannot be served; empty if it can. */
    Optional<String> problem() {
        if (verb.isEmpty()) {
            return Optional.of("it has none of get, put, post, delete and patch");
        }
        if (!responseBody.isEmpty()) {
            return Optional.of("response_body is not supported");
        }
        if (path.isEmpty() || !SHAPE.matcher(shape()).matches()) {
            return Optional.of(
                    path.contains("**") ? "** is not supported" : "the path is not valid");
        }
        return isPlain() ? Optional.empty() : requestProblem();
    }

    private Optional<String> requestProblem() {
        if (method.isClientStreaming()) {
            return Optional.of(
                    "a stream of requests needs body: \"*\" and a path without variables");
        }
        if (!body.isEmpty() && !body.equals("*") && fields(body).isEmpty()) {
            return Optional.of("the body " + body + " is no field of the request");
        }
        if (isRaw(method.getOutputType())
                || isRaw(method.getInputType())
                || fields(body).stream()
                        .anyMatch(each -> isMessage(each) && isRaw(each.getMessageType()))) {
            return Optional.of("google.api.HttpBody is not supported");
        }
        var seen = new HashSet<String>();
        return variables().stream()
                .filter(each -> !isOneValue(fields(each)) || !seen.add(each))
                .findFirst()
                .map(each ->
                        "{"
                                + each
                                + "} must occur once, and be a field with one scalar"
                                + " value");
    }

    private static boolean isRaw(Descriptor message) {
        return message.getFullName().equals("google.api.HttpBody");
    }

    private static boolean isOneValue(List<FieldDescriptor> path) {
        if (path.isEmpty()) {
            return false;
        }
        var last = path.get(path.size() - 1);
        return !last.isRepeated() && (!isMessage(last) || Types.isFlat(last));
    }

    private static boolean isMessage(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
    }

    /** Whether an annotation such as {@code @Get} can express it. */
    boolean isPlain() {
        if (!PLAIN.matcher(path).matches()) {
            return false;
        }
        var request = method.getInputType();
        var variables = variables();
        if (!verb.equals("GET") && !verb.equals("DELETE")) {
            return variables.isEmpty() && (body.equals("*") || Types.isEmpty(request));
        }
        return fitsQuery(method)
                && Set.copyOf(variables).size() == variables.size()
                && variables.stream()
                        .map(request::findFieldByName)
                        .allMatch(each -> each != null && !each.isRepeated());
    }

    /** Whether each field of the request can be a query parameter. */
    static boolean fitsQuery(MethodDescriptor method) {
        var request = method.getInputType();
        if (method.isClientStreaming()) {
            return false;
        }
        return (request.getFields().isEmpty() || Types.isWellKnown(request))
                ? Types.isEmpty(request)
                : request.getFields().stream().allMatch(Types::isFlat);
    }

    List<String> variables() {
        return VARIABLE.matcher(path).results().map(each -> each.group(1)).toList();
    }

    /** The path of a plain rule, with the names of Java parameters. */
    String plainPath() {
        return VARIABLE.matcher(path.replaceFirst("/$", ""))
                .replaceAll(each ->
                        "{"
                                + Names.component(
                                        method.getInputType().findFieldByName(each.group(1)))
                                + "}");
    }

    /** The rule as {@code @HttpRules} has it. */
    String annotated() {
        var template =
                VARIABLE.matcher(path)
                        .replaceAll(each ->
                                "{"
                                        + inJson(each.group(1))
                                        + (each.group(2) == null ? "}" : "=$2}"));
        return (verb + " " + template + " " + (body.equals("*") ? body : inJson(body))).strip();
    }

    private String inJson(String dotted) {
        return fields(dotted).stream().map(Names::jsonName).collect(Collectors.joining("."));
    }

    /** The fields along a dotted name; empty if a template cannot name one of them. */
    private List<FieldDescriptor> fields(String dotted) {
        var fields = new ArrayList<FieldDescriptor>();
        var message = method.getInputType();
        for (var name : dotted.split("\\.", -1)) {
            var field = message == null ? null : message.findFieldByName(name);
            if (field == null
                    || field.getType() == FieldDescriptor.Type.GROUP
                    || !Names.jsonName(field).matches("[\\w@-]+")) {
                return List.of();
            }
            fields.add(field);
            message = isMessage(field) && !field.isRepeated() ? field.getMessageType() : null;
        }
        return Collections.unmodifiableList(fields);
    }
}
