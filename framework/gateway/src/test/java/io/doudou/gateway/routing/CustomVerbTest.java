package io.doudou.gateway.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.dispatch.ForwardedMark;

import org.junit.jupiter.api.Test;

/** Routes that differ only in the verb after a variable are different routes. */
class CustomVerbTest {

    @Test
    void aVerbRanksBetweenAFixedSegmentAndAVariable() {
        var clean = PathShape.of("/rooms/{id}:clean");
        assertThat(clean.overlaps(PathShape.of("/rooms/{id}:book"))).isFalse();
        assertThat(clean.overlaps(PathShape.of("/rooms/all"))).isFalse();
        assertThat(clean.shadows(PathShape.of("/rooms/{id}"))).isTrue();
        assertThat(PathShape.of("/rooms/{id}").shadows(clean)).isFalse();
        assertThat(PathShape.of("/rooms/all:clean").shadows(clean)).isTrue();
    }

    @Test
    void aForwardedRequestIsMarkedWithItsVerb() {
        assertThat(ForwardedMark.of("POST", "/{id}:clean"))
                .isEqualTo(ForwardedMark.of("POST", "/{name}:clean"))
                .isNotIn(ForwardedMark.of("POST", "/{id}"), ForwardedMark.of("POST", "/{id}:book"));
    }
}
