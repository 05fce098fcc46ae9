package io.doudou.text;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Checks that the figures of the README and its translation are the recorded ones, rounded. */
class ReadmeFiguresTest {

    private static final String RESULTS = SourceTree.read("verification/benchmarks/RESULTS.md");
    private static final List<String> PAGES = List.of("README.md", "README.zh-CN.md");
    private static final List<String> COLUMNS = List.of("doudou", "quarkus", "micronaut", "spring");

    @Test
    void theTimesToStartAreThoseOfTheBenchmark() {
        assertRow("start.%s.ms", 1000, "%.1f s");
    }

    @Test
    void theCostsOfACallAreThoseOfTheBenchmark() {
        assertRow("requests.call.%s.us", 1, "%.0f µs");
    }

    @Test
    void theFiguresOfAnOrderAreThoseOfTheBenchmark() {
        assertRow(List.of("http", "spring"), "shop.%s.orders", 1, "%.0f");
        assertRow(List.of("http", "spring"), "shop.%s.alone.trips", 1, "%.0f");
    }

    @Test
    void theMemoryOfTheShopIsThatOfTheBenchmark() {
        for (var shop : List.of("one", "http", "spring")) {
            var figure = String.format(Locale.ROOT, "%,.0f MB", recorded("shop." + shop + ".mb"));
            assertThat(PAGES).allMatch(page -> SourceTree.read(page).contains(figure), figure);
        }
    }

    private static void assertRow(String key, int divisor, String format) {
        assertRow(COLUMNS, key, divisor, format);
    }

    private static void assertRow(List<String> columns, String key, int divisor, String format) {
        var row =
                columns.stream()
                        .map(column -> recorded(key.formatted(column)) / divisor)
                        .map(figure -> String.format(Locale.ROOT, format, figure))
                        .collect(joining(" | ", "| ", " |\n"));

        assertThat(PAGES)
                .filteredOn(page -> !SourceTree.read(page).contains(row))
                .as("pages whose table lacks the figures %s", row)
                .isEmpty();
    }

    private static double recorded(String key) {
        var figure =
                Pattern.compile("([\\d,.]+)<!--" + Pattern.quote(key) + "-->").matcher(RESULTS);
        assertThat(figure.find()).as("RESULTS.md has " + key).isTrue();
        return Double.parseDouble(figure.group(1).replace(",", ""));
    }
}
