package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.JsonFields;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** A tolerant service with routes and callers as ASP.NET has them. */
class AnyCaseTest {

    private static final String SOURCE =
            """
            package shop;

            import io.doudou.service.*;

            @Service
            @Path("/api/items")
            public interface Items {
                record Item(int unitPrice) {}

                @Get
                int count(int pageSize);

                @Post
                Item add(Item item);

                class Echo implements Items {
                    public int count(int pageSize) { return pageSize; }

                    public Item add(Item item) { return item; }
                }
            }
            """;

    @Test
    void withEarlierDefaultsAMemberInAnotherCaseIsIgnoredWithAWarning(@TempDir Path folder)
            throws Exception {
        var source = SOURCE.replace("unitPrice", "accessLevel");
        var file = Files.writeString(folder.resolve("Items.java"), source);
        var compiled = Compiled.file(file, "-Adoudou.json=tolerant", "-Adoudou.defaults=0.3.0");
        try (var items = ServedFixture.of(compiled, "shop.Items", "shop.Items$Echo");
                var log = new LogLines(JsonFields.class)) {
            for (int i = 0; i < 2; i++) {
                var body = "{\"AccessLevel\":4}";
                var added =
                        items.send("POST", "/api/items", body, "Content-Type", "application/json");
                assertThat(added.body()).isEqualTo("{\"accessLevel\":0}");
            }
            assertThat(log.with("accessLevel in another case")).hasSize(1);
        }
    }

    @Test
    void verbsWithoutAPathReadNamesInAnyCase(@TempDir Path folder) throws Exception {
        var file = Files.writeString(folder.resolve("Items.java"), SOURCE);
        var compiled = Compiled.file(file, "-Adoudou.json=tolerant", "-Adoudou.defaults=0.4.0");
        try (var items = ServedFixture.of(compiled, "shop.Items", "shop.Items$Echo")) {
            assertThat(items.send("GET", "/api/items?PageSize=7", "").body()).isEqualTo("7");

            var added =
                    items.send(
                            "POST",
                            "/api/items",
                            "{\"UnitPrice\":4}",
                            "Content-Type",
                            "application/json");
            assertThat(added.body()).isEqualTo("{\"unitPrice\":4}");
        }
    }
}
