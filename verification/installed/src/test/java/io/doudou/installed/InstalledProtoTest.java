package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A {@code .proto} file becomes a running project. */
@Tag("system")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class InstalledProtoTest {

    private static final String SHOP =
            """
            syntax = "proto3";
            package shop.v1;
            import "google/api/annotations.proto";
            import "google/type/money.proto";
            import "size.proto";
            message Item {
              string name = 1;
              google.type.Money price = 2;
              map<int64, Size> sizes = 3;
              oneof part { Item item = 4; }
            }
            message Key { string name = 1; }
            service Items {
              rpc GetItem(Key) returns (Item) { option (google.api.http).get = "/v1/{name=items/*}"; }
              rpc Find(Key) returns (Item) { option (google.api.http).get = "/all/{name=**}"; }
            }
            """;

    @Test
    void theProjectRespondsWithExamples(@TempDir Path home) throws Exception {
        var release = InstalledRelease.in(home);
        Files.writeString(home.resolve("shop.proto"), SHOP);
        Files.writeString(
                home.resolve("size.proto"), "syntax = 'proto3'; enum Size { SMALL = 0; }");
        assertThat(release.doudou(home, "svc", "init", "shop", "--from", "shop.proto"))
                .contains("ItemsImpl.java", "shop.proto:15:3");
        var port = FreePort.find();
        var command =
                new ArrayList<>(
                        List.of("env", "-C", home.resolve("shop").toString(), "GDD_PORT=" + port));
        command.addAll(release.command("svc", "run"));
        try (var shop = new ServerProcess("shop");
                var http = HttpClient.newHttpClient()) {
            shop.begin(command);
            try {
                shop.awaitPort(port);
                shop.await(() -> shop.log().contains("listening on"));
                var item =
                        HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + port + "/v1/items/7"));
                assertThat(http.send(item.build(), BodyHandlers.ofString()).body())
                        .contains("items/7", "currencyCode", "SMALL");
            } finally {
                // Killing the command would leave the service's own process running.
                shop.signal("TERM");
                shop.awaitEnd();
            }
        }
    }
}
