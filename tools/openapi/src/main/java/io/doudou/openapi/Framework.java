package io.doudou.openapi;

import java.util.stream.Stream;

/**
 * The framework that wrote a document, where it matters: servers with the same document expect
 * different requests.
 */
enum Framework {
    /** Decodes cookies, and takes a JSON string with its quotes. */
    DOUDOU,
    /** Takes strings and bytes raw whatever the media type, and sends no body for null. */
    SPRING,
    UNKNOWN;

    static Framework of(Node root) {
        var problem = root.at("components").at("schemas").at("Problem").at("properties");
        if (Stream.of("code", "requestId", "problems")
                .allMatch(each -> problem.at(each).exists())) {
            return DOUDOU;
        }
        boolean isSpring =
                root.at("info").text("title").equals("OpenAPI definition")
                        || root.at("servers").items().stream()
                                .anyMatch(each ->
                                        each.text("description").equals("Generated server url"))
                        || root.at("paths")
                                .resolvedMembers()
                                .flatMap(Node::resolvedMembers)
                                .anyMatch(Framework::isOfSpring);
        return isSpring ? SPRING : UNKNOWN;
    }

    /** springdoc and Springfox name a tag after the class, and describe JSON as any media type. */
    private static boolean isOfSpring(Node operation) {
        var success = operation.at("responses").at("200");
        var schema = success.at("content").at("*/*").at("schema");
        return operation.at("tags").items().stream()
                        .anyMatch(tag -> tag.text().endsWith("-controller"))
                || (success.text("description").equals("OK")
                        && schema.exists()
                        && !Media.isFile(schema));
    }
}
