package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.tree.TreeParser;
import io.doudou.management.openapi.OpenApiMerge;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

class OpenApiMergeTest {

    private final OpenApiMerge.Part users = part("usersvc", "UserService");
    private final OpenApiMerge.Part orders = part("ordersvc", "OrderService");

    @Test
    void oneDocumentStaysItself() {
        assertThat(OpenApiMerge.of(List.of(users))).isSameAs(users.document());
    }

    @Test
    void equalComponentsAreMergedAndOthersGetTheServiceName() {
        var merged = OpenApiMerge.of(List.of(users, orders)).compact();
        assertThat(merged)
                .contains("\"ordersvc.User\":{", "\"ordersvc.Page\":{", "\"Problem\":{")
                .contains("\"$ref\":\"#/components/schemas/ordersvc.User\"")
                .contains("\"$ref\":\"#/components/schemas/ordersvc.Page\"")
                .contains("\"$ref\":\"#/components/responses/Invalid\"")
                .doesNotContain("ordersvc.Problem", "ordersvc.Invalid");
    }

    @Test
    void qualifiedNamesDoNotDependOnTheOtherServices() {
        var first = OpenApiMerge.qualified(users);
        var second = OpenApiMerge.qualified(orders);
        var alone = first.document().at("components", "schemas").members();

        assertThat(alone).containsKeys("usersvc.User", "Problem").doesNotContainKey("User");
        for (var parts : List.of(List.of(first, second), List.of(second, first))) {
            assertThat(OpenApiMerge.of(parts).at("components", "schemas").members())
                    .containsAllEntriesOf(alone)
                    .containsKey("ordersvc.User");
        }
    }

    @Test
    void everyReferenceLeadsSomewhere() {
        var merged = OpenApiMerge.of(List.of(users, orders));
        var text = merged.compact();
        var references = Pattern.compile("\"#/([^\"]+)\"").matcher(text);
        var found = new HashSet<String>();
        while (references.find()) {
            var target = merged.at(references.group(1).split("/"));
            assertThat(target.isNull()).as(references.group()).isFalse();
            found.add(references.group(1));
        }
        assertThat(found).hasSizeGreaterThan(3);
    }

    @Test
    void theVerbsOfOnePathStandTogetherAndIdsAreUnique() {
        var merged = OpenApiMerge.of(List.of(users, orders)).compact();
        assertThat(merged).containsOnlyOnce("\"/user\":");
        assertThat(merged).containsOnlyOnce("\"operationId\":\"getUser\"");
        assertThat(merged).containsOnlyOnce("\"operationId\":\"ordersvc.getUser\"");
        assertThat(merged).contains("\"postUser\"", "\"putUser\"");
    }

    @Test
    void noServiceAtAllIsADocumentWithoutPaths() {
        assertThat(OpenApiMerge.of(List.of()).compact()).contains("\"paths\":{}");
    }

    @Test
    void interfacesOfOneServiceKeepTheirOwnSchemasAndIds() {
        var parts = List.of(shop("/a", "string"), shop("/b", "integer"), shop("/c", "boolean"));

        var merged = OpenApiMerge.of(parts);

        assertThat(List.of("/a", "/b", "/c"))
                .map(path -> merged.at("paths", path, "get", "responses", "200", "$ref").text())
                .map(reference -> merged.at(reference.substring(2).split("/")).at("type").text())
                .containsExactly("string", "integer", "boolean");
        assertThat(merged.at("paths").members().values())
                .map(item -> item.at("get", "operationId"))
                .doesNotHaveDuplicates();
        assertThat(merged.at("tags").elements()).hasSize(1);
    }

    @Test
    void anOperationKeepsTheLoginOfItsDocument() {
        var merged = OpenApiMerge.of(List.of(shop("/a", "string"), shop("/b", "integer")));

        assertThat(merged.at("paths", "/b", "get", "security").compact())
                .isEqualTo("[{\"shop.key\":[]}]");
        assertThat(merged.at("components", "securitySchemes", "shop.key", "name").text())
                .isEqualTo("integer");
    }

    @Test
    void pathsThatDifferOnlyInTheirVariablesBecomeOne() {
        var other =
                """
                {"paths": {"/a/{key}": {"put": {"parameters": [{"name": "key", "in": "path"}]}}}}
                """;

        var merged = OpenApiMerge.of(List.of(shop("/a/{id}", "string"), parsed(other)));

        assertThat(merged.at("paths").members()).containsOnlyKeys("/a/{id}");
        assertThat(merged.at("paths", "/a/{id}", "put").compact()).contains("\"name\":\"id\"");
    }

    private static OpenApiMerge.Part shop(String path, String type) {
        return parsed(
                """
                {"tags": [{"name": "Shop", "description": "%2$s"}],
                 "security": [{"key": []}],
                 "paths": {"%1$s": {"get": {"operationId": "get",
                   "responses": {"200": {"$ref": "#/components/schemas/Item"}}}}},
                 "components": {"schemas": {"Item": {"type": "%2$s"}},
                   "securitySchemes": {"key": {"type": "apiKey", "name": "%2$s"}}}}
                """
                        .formatted(path, type));
    }

    private static OpenApiMerge.Part parsed(String document) {
        try {
            return new OpenApiMerge.Part(
                    "shop", TreeParser.lenient().parse(document.getBytes(UTF_8)));
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }

    private static OpenApiMerge.Part part(String service, String name) {
        try (var in = OpenApiMergeTest.class.getResourceAsStream(name + ".openapi.json")) {
            return new OpenApiMerge.Part(service, TreeParser.lenient().parse(in.readAllBytes()));
        } catch (IOException failure) {
            throw new AssertionError(failure);
        }
    }
}
