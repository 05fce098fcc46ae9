package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.Names;
import io.doudou.cli.scaffold.Skeleton;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Optional;

/** A new project gets no name with which it would not compile. */
class ClashingNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"min", "page", "fault", "page-query"})
    void aNameThatTheProjectNeedsIsRefusedAndTheAdvisedOneIsNot(String name) {
        assertThatThrownBy(skeleton(name)::files)
                .hasMessageContaining("such as " + name + "-service");
        assertThat(skeleton(name + "-service").files()).isNotEmpty();
    }

    private static Skeleton skeleton(String name) {
        return new Skeleton(Names.of(name, Optional.empty()), "0.6.0", true, Optional.empty());
    }
}
