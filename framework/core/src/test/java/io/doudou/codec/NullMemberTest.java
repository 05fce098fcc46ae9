package io.doudou.codec;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;

/** A null in a required member is named by its path. */
class NullMemberTest {

    private record Hero(String name, String picture, List<String> powers) {}

    @Test
    void theMessageHasThePath() {
        assertNames(new Hero("Ada", null, List.of()), "hero.picture");
        assertNames(new Hero("Ada", "a.png", Arrays.asList("sums", null)), "hero.powers[1]");
        assertNames(new Hero("Ada", "a.png", null), "hero.powers or its first element");
        assertNames(null, "hero or hero.name");
    }

    private static void assertNames(Hero hero, String path) {
        assertThatThrownBy(() -> JsonWriter.write(NullMemberTest::write, hero))
                .isInstanceOf(NullPointerException.class)
                .hasMessageStartingWith(path + " is null");
    }

    private static void write(JsonWriter out, Hero hero) {
        out.beginObject();
        out.name("hero");
        out.beginObject();
        out.name("name");
        out.value(hero.name());
        out.name("picture");
        out.value(hero.picture());
        out.name("powers");
        out.list(hero.powers(), JsonWriter::value);
    }
}
