package io.doudou.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.HeaderList;

import org.junit.jupiter.api.Test;

import java.util.Map;

/** Headers become the metadata of a call. */
class CallMetadataTest {

    @Test
    void aRepeatedNameKeepsAllValuesInOrder() {
        var headers = HeaderList.of("x-depot", "north", "x-cost", "7", "X-Depot", "east");
        assertThat(CallMetadata.of(headers))
                .isEqualTo(Map.of("x-depot", "north,east", "x-cost", "7"));
    }
}
