package io.doudou.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Extension;
import io.doudou.option.Option;
import io.doudou.plugin.Plugin;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.ServiceLoader;

/** An option outside of the prefix that its plugin declares would not be checked at the start. */
class OptionPrefixTest {

    @Test
    void everyNameOfAnOptionHasThePrefixOfItsPlugin() {
        assertThat(ServiceLoader.load(Plugin.class))
                .isNotEmpty()
                .allSatisfy(each -> assertPrefix(each.options(), each.optionPrefix()));
        assertThat(ServiceLoader.load(Extension.class))
                .isNotEmpty()
                .allSatisfy(each -> assertPrefix(each.options(), each.optionPrefix()));
    }

    private static void assertPrefix(List<Option<?>> options, String prefix) {
        for (var option : options) {
            assertThat(option.key()).startsWith(prefix);
            assertThat(option.otherKeys()).allMatch(key -> key.startsWith(prefix));
        }
    }
}
