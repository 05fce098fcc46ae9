package io.doudou.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The redirects and cookies of a service at {@code node}, below the prefix {@code /py}. */
class PrefixLinksTest {

    @ParameterizedTest
    @CsvSource({
        "'', /x, /in?to=/a, /py/in?to=/a",
        "'', /x, http://node/items/, /py/items/",
        "'', /x, HTTP://NODE:80?a, /py/?a",
        "'', /x, //node/a, /py/a",
        "'', /x, https://node/a, https://node/a",
        "'', /x, http://node:81/a, http://node:81/a",
        "'', /x, https://shop.example/a, https://shop.example/py/a",
        "'', /x, //other.example/a, //other.example/a",
        "'', /x, ../a, ../a",
        "'', /x, /py/a, /py/a",
        "'', /x, /python, /py/python",
        "'', /py/x, /py/a, /py/py/a",
        "'', /py/x, /py/py/a, /py/py/a",
        "'', /x, 5; url=/a, 5; url=/py/a",
        "/v1, /v1/x, http://node/v1/a, /py/a",
        "/v1, /v1/x, /v2/a, /v2/a"
    })
    void aUrlOfTheServiceMovesBelowThePrefix(
            String base, String target, String sent, String expected) {
        assertThat(new PrefixLinks(base, "/py", target).url(sent, "http://node:80", "shop.example"))
                .isEqualTo(expected);
    }

    @Test
    void aPathNeverBecomesAHost() {
        assertThat(
                        new PrefixLinks("", "", "/")
                                .url("http://node//other.example", "http://node:80", ""))
                .isEqualTo("/.//other.example");
    }

    @ParameterizedTest
    @CsvSource({
        "'', a=$1; path=/in$1; Secure, a=$1; path=/py/in$1; Secure",
        "'', __Host-a=1; Path=/, __Host-a=1; Path=/",
        "'', path=/in, path=/in",
        "/v1, a=1;Path=/v1, a=1;Path=/py"
    })
    void soDoesThePathOfACookie(String base, String sent, String expected) {
        assertThat(new PrefixLinks(base, "/py", base + "/x").cookie(sent)).isEqualTo(expected);
    }
}
