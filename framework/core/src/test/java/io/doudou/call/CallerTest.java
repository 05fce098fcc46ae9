package io.doudou.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The claims of a caller. */
class CallerTest {

    static List<Arguments> claims() {
        var id = UUID.randomUUID();
        return List.of(
                arguments("north", "north"),
                arguments("", ""),
                arguments(3L, "3"),
                arguments(3.0, "3"),
                arguments(1e10, "10000000000"),
                arguments(new BigDecimal("2.50"), "2.5"),
                arguments(Double.NaN, "NaN"),
                arguments(false, "false"),
                arguments(List.of(), "[]"),
                arguments(List.of("a", 3L), "[\"a\",3]"),
                arguments(Map.of("id", 3L), "{\"id\":3}"),
                arguments(Set.of(id), "[" + id + "]"),
                arguments(id, id.toString()));
    }

    @ParameterizedTest
    @MethodSource("claims")
    void aClaimThatIsThereIsNeverAbsent(Object value, String text) {
        var cook = Caller.named("cook").withClaims(Map.of("restaurant", value));

        assertThat(cook.claim("restaurant")).contains(text);
    }

    @Test
    void aNumberThatTheParserHasRoundedIsNotTakenForAnotherId() {
        var cook =
                Caller.named("cook").withClaims(Map.of("rounded", 1e19, "exact", Long.MAX_VALUE));

        assertThatThrownBy(() -> cook.claim("rounded")).hasMessageContaining("as a string");
        assertThat(cook.claim("exact")).contains("9223372036854775807");
    }

    @Test
    void aMissingClaimIsAbsent() {
        assertThat(Caller.named("cook").claim("restaurant")).isEmpty();
    }
}
