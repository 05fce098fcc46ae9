package io.doudou.openapi;

import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.MalformedJsonException;
import io.doudou.codec.tree.TreeParser;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.snakeyaml.engine.v2.schema.JsonSchema;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Parses a file of JSON or YAML into a tree. JSON has its own parser because YAML allows no tabs
 * for indentation.
 */
final class DocumentParser {

    /** The maximum nesting depth; more is an attack or a mistake. */
    private static final int DEPTH_MAX = 500;

    private static final String TOO_DEEP = " is nested more than " + DEPTH_MAX + " levels deep";

    /** Each alias is copied, so a few lines of aliases of aliases could fill the memory. */
    private static final int ALIASED_VALUES_MAX = 5_000_000;

    private static final int ALIASES_MAX = 10_000;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    /** Jackson's remarks about its own settings, which are removed from messages. */
    private static final Pattern JACKSON_NOISE = Pattern.compile("\\[Source: [^;]*; |](?=\\))");

    /**
     * Blank lines with white space, which the YAML library rejects before a multi-line string,
     * though other parsers accept them.
     */
    private static final Pattern BLANK = Pattern.compile("^[ \\t]+$", Pattern.MULTILINE);

    private static final TreeParser JSON = TreeParser.normalizing(DEPTH_MAX);

    private final String name;
    private final boolean hasCoreSchema;
    private long valuesLeft;

    private DocumentParser(String name, boolean hasCoreSchema) {
        this.hasCoreSchema = hasCoreSchema;
        this.name = name;
    }

    /**
     * Reads a document.
     *
     * @param name of the file, for messages
     * @param hasCoreSchema whether YAML has more literals than JSON, such as {@code True}
     * @throws DocumentProblem when it is neither JSON nor YAML
     */
    static Json read(String name, byte[] content, boolean hasCoreSchema) {
        var reader = new DocumentParser(name, hasCoreSchema);
        var text = reader.text(content);
        var begin = text.stripLeading();
        return begin.startsWith("{") || begin.startsWith("[")
                ? reader.jsonOrYaml(text)
                : reader.yaml(text);
    }

    /** Parses JSON, or else YAML, which may begin alike but allows comments and trailing commas. */
    private Json jsonOrYaml(String text) {
        try {
            return json(text);
        } catch (DocumentProblem noJson) {
            try {
                return yaml(text);
            } catch (DocumentProblem noYaml) {
                throw noJson;
            }
        }
    }

    /** Editors on Windows save UTF-16 with a byte order mark, too. */
    private String text(byte[] content) {
        var charset = charset(content);
        try {
            var text = charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
            return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
        } catch (CharacterCodingException failure) {
            throw new DocumentProblem(name + " is not a text in " + charset, failure);
        }
    }

    private static Charset charset(byte[] content) {
        if (content.length < 2) {
            return StandardCharsets.UTF_8;
        }
        boolean isUtf16 =
                (content[0] == (byte) 0xFE && content[1] == (byte) 0xFF)
                        || (content[0] == (byte) 0xFF && content[1] == (byte) 0xFE);
        return isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    private Json json(String text) {
        try {
            return JSON.parse(text);
        } catch (MalformedJsonException failure) {
            var reason = JACKSON_NOISE.matcher(failure.reason()).replaceAll("");
            throw new DocumentProblem(
                    name + ":" + failure.line() + ": this is not JSON: " + reason, failure);
        }
    }

    private Json yaml(String text) {
        var settings =
                LoadSettings.builder()
                        .setLabel(name)
                        .setSchema(hasCoreSchema ? new CoreSchema() : new JsonSchema())
                        .setAllowDuplicateKeys(true)
                        .setAllowNonScalarKeys(false)
                        .setMaxAliasesForCollections(ALIASES_MAX)
                        .setCodePointLimit(Math.max(1, text.length()))
                        .build();
        valuesLeft = (long) text.length() + ALIASED_VALUES_MAX;
        try {
            return tree(new Load(settings).loadFromString(BLANK.matcher(text).replaceAll("")), 0);
        } catch (StackOverflowError deep) {
            // The library recurses, and has no setting for the depth.
            throw new DocumentProblem(name + TOO_DEEP, deep);
        } catch (YamlEngineException failure) {
            throw new DocumentProblem(
                    name + ": this is neither JSON nor YAML: " + failure.getMessage(), failure);
        }
    }

    /** Converts keys to strings, because status codes are numbers in YAML. */
    private Json tree(@Nullable Object value, int depth) {
        if (depth > DEPTH_MAX) {
            throw new DocumentProblem(name + TOO_DEEP);
        }
        if (--valuesLeft < 0) {
            throw new DocumentProblem(
                    name + ": its aliases expand to more than " + ALIASED_VALUES_MAX + " values");
        }
        return switch (value) {
            case null -> Json.Literal.NULL;
            case Map<?, ?> map -> {
                var members = Json.object();
                map.forEach(
                        (key, each) -> put(members, String.valueOf(key), tree(each, depth + 1)));
                yield members;
            }
            case List<?> list -> {
                var elements = new ArrayList<Json>();
                list.forEach(each -> elements.add(tree(each, depth + 1)));
                yield new Json.Elements(elements);
            }
            // Unlike Json.of, this keeps .inf and .nan as numbers.
            case Number _, Boolean _ -> new Json.Literal(value.toString());
            default -> new Json.Text(value.toString());
        };
    }

    /** The key {@code <<} merges a map, or a list of them, without replacing any member. */
    private static void put(Json.Members members, String key, Json value) {
        if (key.equals("<<") && value instanceof Json.Elements(var maps)) {
            maps.forEach(each -> put(members, key, each));
        } else if (key.equals("<<") && value instanceof Json.Members) {
            for (var merged : value.members().entrySet()) {
                if (members.at(merged.getKey()).isNull()) {
                    members.put(merged.getKey(), merged.getValue());
                }
            }
        } else {
            members.put(key, value);
        }
    }
}
