package io.doudou.openapi;

import io.doudou.openapi.Media.Kind;
import io.doudou.openapi.Operations.Operation;
import io.doudou.openapi.Variant.Choice;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides which methods a client has for an operation: one for the preferred media types, and one
 * for each other media type that gives callers something else. Not thread-safe.
 */
final class Variants {

    /** Above this number, a further request type is not combined with a further response type. */
    private static final int COMBINATIONS_MAX = 6;

    /** Media types that, with the schema of the preferred one, are only another encoding of it. */
    private static final Pattern ENCODING =
            Pattern.compile(
                    ".*(xml|ya?ml|protobuf|cbor|cbor-seq|msgpack|json|javascript|urlencoded|form-data"
                        + "|octet-stream)|text/(plain|html)|.*\\*.*");

    private final Framework framework;
    private final Omissions omissions;

    /** The encodings that were reported, since documents repeat them in every operation. */
    private final Set<String> reported = new HashSet<>();

    Variants(Framework framework, Omissions omissions) {
        this.framework = framework;
        this.omissions = omissions;
    }

    /** The main method first. */
    List<Variant> of(Operation operation) {
        var responses = new Responses(operation.node().at("responses"));
        var sent = requests(operation);
        var received =
                operation.verb().equals("head") ? List.of(Choice.PREFERRED) : results(responses);
        boolean combines = sent.size() * received.size() <= COMBINATIONS_MAX;
        var variants = new ArrayList<Variant>();
        for (var request : sent) {
            for (var response :
                    combines || variants.isEmpty() ? received : received.subList(0, 1)) {
                variants.add(new Variant(request, response, false));
            }
        }
        if (responses.redirect().isPresent()
                && !responses.onlyRedirect()
                && !operation.verb().equals("head")) {
            var doc = "Returns the address to which the server redirects; null if it does not.";
            variants.add(
                    new Variant(
                            sent.getFirst(), new Choice(Optional.empty(), "Location", doc), true));
        }
        return variants;
    }

    // --- Requests --------------------------------------------------------------------------------

    private List<Choice> requests(Operation operation) {
        var content = operation.node().at("requestBody").target().at("content");
        if (content.members().isEmpty() || Set.of("get", "head").contains(operation.verb())) {
            return List.of(Choice.PREFERRED);
        }
        var main = Media.forCaller(content.members());
        var others = new ArrayList<Choice>();
        for (var each : Media.all(content.members())) {
            boolean isOwnPatch = operation.verb().equals("patch") && each.isPatchBeside(main);
            boolean isUnquoted = main.isJsonString() && each.type().equals("text/plain");
            if (each.name().equals(main.name()) || each.hasNoFields()) {
                continue;
            }
            if (isOwnPatch || isUnquoted || !isEncodingOf(main, each, content)) {
                var media = isOwnPatch && each.type().endsWith("+yaml") ? each.as(Kind.JSON) : each;
                var doc = "Sends the body as " + each.fullType() + ".";
                others.add(new Choice(Optional.of(media), "With" + word(each), doc));
            }
        }
        boolean isAmbiguous =
                main.isJsonString()
                        && framework != Framework.DOUDOU
                        && others.stream().noneMatch(each -> each.suffix().equals("WithText"));
        var all =
                new ArrayList<>(
                        isAmbiguous
                                ? strings(operation, main, content)
                                : List.of(new Choice(Optional.of(main), "", "")));
        all.addAll(others);
        return Collections.unmodifiableList(all);
    }

    /** Spring describes a raw body as a JSON string, and would hand the quotes to its method. */
    private List<Choice> strings(Operation operation, Media json, Node content) {
        boolean isBytes = Schema.of(json.schema()).format().equals("byte");
        boolean isRaw = framework == Framework.SPRING;
        var raw = Optional.of(json.as(isBytes ? Kind.BINARY : Kind.TEXT));
        var suffix = isRaw ? "WithJson" : isBytes ? "WithBytes" : "WithText";
        omissions.add(
                content.at(json.name()),
                (isRaw
                                ? "is sent as it is, without the quotes of JSON, as Spring expects:"
                                        + " %s sends a JSON string"
                                : "is sent as a JSON string, in quotes: %s sends it as it is, as"
                                        + " Spring expects")
                        .formatted(operation.name() + suffix));
        var quoted = "Sends the body as a JSON string, in quotes.";
        var plain = "Sends the body as it is, without the quotes of JSON.";
        return isRaw
                ? List.of(new Choice(raw, "", plain), new Choice(Optional.of(json), suffix, quoted))
                : List.of(
                        new Choice(Optional.of(json), "", quoted), new Choice(raw, suffix, plain));
    }

    // --- Responses -------------------------------------------------------------------------------

    private List<Choice> results(Responses responses) {
        var choices = new ArrayList<>(List.of(Choice.PREFERRED));
        var taken = new ArrayList<Media>();
        for (var response : responses.onlyRedirect() ? List.<Node>of() : responses.withBodies()) {
            var main = Media.forCaller(Responses.content(response));
            if (responses.differByStatus() ? main.kind() != Kind.BINARY : taken.isEmpty()) {
                taken.add(main);
            }
            for (var each : Media.all(Responses.content(response))) {
                boolean isMain = each.name().equals(main.name());
                if (taken.stream().noneMatch(other -> isSame(other, each))
                        && (isMain || !isEncodingOf(main, each, response.target().at("content")))) {
                    taken.add(each);
                    choices.add(new Choice(Optional.of(each), "As" + word(each), resultDoc(each)));
                }
            }
        }
        return choices;
    }

    /** A client reads all formats of streams alike. */
    private static boolean isSame(Media one, Media other) {
        return (one.kind() == Kind.STREAM && other.kind() == Kind.STREAM)
                ? one.hasSchemaOf(other)
                : one.fullType().equals(other.fullType());
    }

    private static String resultDoc(Media media) {
        return "Asks for the response as "
                + media.fullType()
                + (media.kind() == Kind.STREAM
                        ? ". If an argument such as stream or watch turns streaming on, set that,"
                                + " too."
                        : ".");
    }

    // --- Both ------------------------------------------------------------------------------------

    /** Whether a method for the other media type would add nothing; reports it if so. */
    private boolean isEncodingOf(Media main, Media other, Node content) {
        if (!other.name().contains("/")) {
            omissions.add(content.at(other.name()), "is left out: it is not a media type");
            return true;
        }
        boolean isVersion =
                other.kind() == Kind.JSON
                        && (other.type().startsWith("application/vnd.")
                                || other.fullType().contains(";"));
        boolean isDecoded =
                main.type().endsWith("json")
                        || Set.of(Kind.JSON, Kind.FORM, Kind.MULTIPART).contains(main.kind());
        boolean isEncoding =
                isDecoded
                        && !isVersion
                        && other.kind() != Kind.STREAM
                        && other.hasSchemaOf(main)
                        && ENCODING.matcher(other.type()).matches();
        boolean isAlias = other.type().contains("*") || other.type().equals(main.type());
        if (isEncoding && !isAlias && framework != Framework.DOUDOU && reported.add(other.type())) {
            omissions.add(
                    content.at(other.name()),
                    "is left out, here and wherever it has the same schema as %s, which is used"
                            .formatted(main.type()));
        }
        return isEncoding;
    }

    /** The word for a media type in a method's name: {@code Csv}, {@code MergePatch}. */
    private static String word(Media media) {
        if (media.kind() == Kind.STREAM) {
            return "Stream";
        }
        var type = media.type();
        var parameters = media.fullType().substring(type.length());
        var subtype =
                switch (type) {
                    case "text/plain" -> "text";
                    case "application/octet-stream", "*/*" -> "bytes";
                    case "multipart/form-data" -> "multipart";
                    case "application/x-www-form-urlencoded" -> "form";
                    default ->
                            type.endsWith("/*")
                                    ? type
                                    : type.replaceFirst(".*/(x-|vnd\\.)?", "")
                                            .replaceFirst("\\+json$|(?<=patch)\\+yaml$", "");
                };
        return Names.type(subtype + parameters);
    }
}
