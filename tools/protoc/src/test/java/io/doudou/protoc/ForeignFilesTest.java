package io.doudou.protoc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Files whose authors did not think of Java are compiled as they are. */
@Tag("system")
class ForeignFilesTest {

    @TempDir private Path folder;

    @Test
    void aGetMethodMayHaveARequestWithoutFields() throws Exception {
        Files.writeString(
                folder.resolve("a.proto"),
                """
                syntax = "proto3";
                package hotel;
                message Nothing {}
                service Rooms { rpc GetCheapest(Nothing) returns (Nothing); }
                """);
        var classes = Compiled.of(folder, folder, List.of("a.proto"));
        assertThat(classes.loadClass("hotel.RoomsClient")).hasPublicMethods("getCheapest");
    }
}
