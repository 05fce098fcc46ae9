package io.doudou.warning;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

class WarnOnceTest {

    @Test
    void aWarningIsDueOnce() {
        var warning = new WarnOnce();

        assertThat(warning.wasGiven()).isFalse();
        assertThat(List.of(warning.isDue(), warning.isDue())).containsExactly(true, false);
        assertThat(warning.wasGiven()).isTrue();
    }

    @Test
    void eachSubjectIsDueOnceUpToTheLimit() {
        var warning = new WarnOnce(2);

        assertThat(Stream.of("a", "a", "b", "c").filter(warning::isDue)).containsExactly("a", "b");
    }
}
