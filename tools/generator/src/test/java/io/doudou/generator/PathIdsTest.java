package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.http.HttpOptions;
import io.doudou.http.Input;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;

/** A method never gets one id in its path and another in its body. */
class PathIdsTest {

    private static final String SHOP =
            """
            package shop; import io.doudou.service.*; import java.util.*;
            @Service public interface Shop {
                @ValueType record TagId(long value) {}
                record User(long id, String name) {}
                record Tag(Optional<TagId> id) {}
                record Order(Optional<Long> id, Optional<UUID> userId) {}
                record Shown(@ReadOnly Optional<Long> id, Optional<String> name) {}

                @Put("/users/{id}") void user(long id, User user);
                @Patch("/members/{memberId}") void member(Long memberId, Optional<User> user);
                @Put("/tags/{id}") void tag(TagId id, Tag tag);
                @Post("/users/{userId}/orders") void order(UUID userId, Order order);
                @Put("/users/{userId}/orders/{id}") void move(UUID userId, long id, Order order);
                @Post("/groups/{id}") void join(long id, User user);
                @Put("/groups/{id}/owner") void own(long id, User user);
                @Put("/names/{name}") void rename(String name, User user);
                @Post("/users/{id}/wishes") void wish(UUID id, Order order);
                @Post("/users/{id}") void update(long id, User user);
                record PetDto(long id) {}
                @Post("/pets/{id}") void pet(long id, PetDto pet);
                @Post("/people/{id}/edit") void edit(long id, User user);
                @Put("/carts/{productId}") void line(long productId, User line);
                @Put("/owners/{from}/orders/{id}") void give(UUID from, long id, Order order);
                @Post("/users/{id}/following") void follow(UUID id, Order order);
                @Put("/shown/{id}") void show(long id, Shown shown);
            }
            """;

    @AutoClose private static final HttpClient HTTP = HttpClient.newHttpClient();
    @AutoClose private static Application shop;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        shop = serve(folder, "0.8.0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    PUT   | /users/1             | {'id':2,'name':'a'} | id
                    PATCH | /members/1           | {'id':2,'name':'a'} | id
                    PUT   | /tags/1              | {'id':2}            | id
                    POST  | /users/<ada>/orders   | {'userId':'<bob>'}  | userId
                    PUT   | /users/<ada>/orders/1 | {'id':2}            | id
                    PUT   | /users/<ada>/orders/1 | {'userId':'<bob>'}  | userId
                    POST  | /users/<ada>/wishes   | {'userId':'<bob>'}  | userId
                    POST  | /users/1              | {'id':2,'name':'a'} | id
                    POST  | /people/1/edit        | {'id':2,'name':'a'} | id
                    POST  | /pets/1               | {'id':2}            | id
                    """)
    void anotherIdIsRefused(String verb, String path, String body, String member) throws Exception {
        var response = send(shop, verb, path, body);

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains('"' + member + '"', "must be the id in the path");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    PUT   | /users/1000           | {'id':1000,'name':'a'}
                    PUT   | /users/1              | {'id':0,'name':'a'}
                    PATCH | /members/1            | ``
                    PUT   | /tags/1               | {'id':1}
                    PUT   | /tags/1               | {'id':0}
                    PUT   | /tags/1               | {}
                    POST  | /users/<ada>/orders   | {'id':7,'userId':'<ada>'}
                    PUT   | /owners/<ada>/orders/1 | {'id':1,'userId':'<bob>'}
                    POST  | /users/<ada>/wishes   | {'id':7,'userId':'<ada>'}
                    PUT   | /carts/1              | {'id':2,'name':'a'}
                    POST  | /groups/1             | {'id':2,'name':'a'}
                    PUT   | /groups/1/owner       | {'id':2,'name':'a'}
                    PUT   | /names/old            | {'id':2,'name':'new'}
                    PUT   | /shown/1              | {'id':2}
                    """)
    void theSameIdNoIdAndThatOfAnotherThingAreServed(String verb, String path, String body)
            throws Exception {
        assertThat(send(shop, verb, path, body).statusCode()).isBetween(200, 204);
    }

    @Test
    void theLogSaysHowToAllowAnotherId() throws Exception {
        try (var log = new LogLines(Input.class)) {
            var response = send(shop, "POST", "/users/<ada>/following", "{'userId':'<bob>'}");

            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(log.with("/following")).singleElement().asString().contains("rename");
        }
    }

    @Test
    void earlierDefaultsWarn(@TempDir Path folder) throws Exception {
        try (var old = serve(folder, "0.7.0");
                var log = new LogLines(Input.class)) {
            var response = send(old, "PUT", "/users/1", "{'id':2,'name':'a'}");

            assertThat(response.statusCode()).isBetween(200, 204);
            assertThat(log.with("is not the id in the path"))
                    .singleElement()
                    .asString()
                    .contains("PUT /users/{id}");
        }
    }

    private static Application serve(Path folder, String defaults) throws Exception {
        var source = Files.writeString(folder.resolve("Shop.java"), SHOP);
        var compiled = Compiled.file(source, "-Adoudou.defaults=" + defaults);
        var type = compiled.type("shop.Shop");
        var served =
                Proxy.newProxyInstance(
                        type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null);
        var settings =
                Settings.none().with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0);
        return Application.with(settings).serve(compiled.routes("shop.Shop", served)).start();
    }

    private static HttpResponse<String> send(Application app, String verb, String path, String body)
            throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(app.address() + withIds(path)))
                        .header("Content-Type", "application/json")
                        .method(verb, BodyPublishers.ofString(withIds(body).replace('\'', '"')));
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static String withIds(String text) {
        return text.replace("<ada>", "8e03978e-40d5-43e8-bc93-6894a57f9324")
                .replace("<bob>", "1f0c2a55-7d1e-4c3b-9a60-2b8d4e6f7a91");
    }
}
