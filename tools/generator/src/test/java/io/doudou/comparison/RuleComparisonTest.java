package io.doudou.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.contract.Contract;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.LocalDate;
import java.util.stream.Collectors;

/** A changed access rule is reported as weaker, as stricter, or as both. */
class RuleComparisonTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    roles:admin          | roles:admin,clerk    | WEAKER_RULE
                    roles:admin,clerk    | roles:admin          | STRICTER_RULE
                    roles:admin          | roles:clerk          | STRICTER_RULE WEAKER_RULE
                    roles:admin,clerk    | roles:clerk,admin    | ''
                    roles:admin && clerk | roles:admin          | WEAKER_RULE
                    roles:admin          | roles:admin && clerk | STRICTER_RULE
                    roles:admin          | logged-in            | WEAKER_RULE
                    anyone               | logged-in            | STRICTER_RULE
                    """)
    void eachCallerWhoGainsOrLosesAccessIsReported(String before, String after, String effects) {
        var breaks = Comparison.between(contract(before), contract(after), LocalDate.EPOCH);

        assertThat(
                        breaks.stream()
                                .map(it -> it.effect().name())
                                .sorted()
                                .collect(Collectors.joining(" ")))
                .isEqualTo(effects);
    }

    @ParameterizedTest
    @CsvSource({
        "'', omits-null, 1",
        "omits-null, '', 1",
        "'', omits-null=writing, 0",
        "omits-null=writing, '', 0",
        "omits-null, omits-null=writing, 0"
    })
    void leavingNullOutMattersOnlyIfReadersRefuseIt(String before, String after, int breaks) {
        assertThat(Comparison.between(withTag(before), withTag(after), LocalDate.EPOCH))
                .hasSize(breaks);
    }

    private static Contract withTag(String attribute) {
        return Contract.parse(
                """
                format 2
                service shop.Orders orders
                  method add route="POST /order"
                    takes Order
                  record Order
                    field tag string? #1 optional %s
                end
                """
                        .formatted(attribute));
    }

    private static Contract contract(String access) {
        return Contract.parse(
                """
                format 2
                service shop.Orders orders
                  method getOrder route="GET /order" access="%s"
                end
                """
                        .formatted(access));
    }
}
