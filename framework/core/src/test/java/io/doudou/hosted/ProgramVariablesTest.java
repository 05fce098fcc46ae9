package io.doudou.hosted;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class ProgramVariablesTest {

    @Test
    void aProgramGetsOnlyTheVariablesWithItsPrefix() {
        var all = Map.of("ORDER_DESK__A", "1", "ORDER__A", "2", "A", "3");

        assertThat(ProgramVariables.own("order-desk", all)).isEqualTo(Map.of("A", "1"));
        assertThat(ProgramVariables.own("order", all)).isEqualTo(Map.of("A", "2"));
    }

    @Test
    void itsOwnFileOfASecretWinsOverTheValueForAll() {
        assertThat(
                        ProgramVariables.over(
                                Map.of("KEY_FILE", "/own"), Map.of("KEY", "all", "B", "2")))
                .isEqualTo(Map.of("KEY_FILE", "/own", "B", "2"));
    }

    @Test
    void aKeyOfOneProgramCannotGoToAll() {
        var programs = List.of("orders");

        assertThat(
                        ProgramVariables.misplaced(
                                programs,
                                Map.of("GDD_LOGIN_SIGNING_KEYS_FILE", "/k"),
                                (_, _) -> false))
                .singleElement()
                .asString()
                .contains("ORDERS__GDD_LOGIN_SIGNING_KEYS_FILE");
        assertThat(
                        ProgramVariables.misplaced(
                                programs,
                                Map.of("GDD_DB_URL", "", "MY__TOOL", "x"),
                                (_, _) -> false))
                .isEmpty();
    }

    @Test
    void twoProgramsMayShareAServerButNoEmbeddedDatabase() {
        assertThat(both("GDD_DB_URL", "jdbc:h2:file:./data/x")).hasSize(1);
        assertThat(both("GDD_DB_URL", "jdbc:h2:mem:test")).hasSize(1);
        assertThat(both("GDD_DB_URL", "jdbc:sqlite:app.db")).hasSize(1);
        assertThat(both("GDD_DB_URL", "jdbc:h2:mem:")).isEmpty();
        assertThat(both("GDD_DB_URL", "jdbc:postgresql://db/shop")).isEmpty();
    }

    @Test
    void aClusterBeyondThisMachineIsRefused() {
        assertThat(both("GDD_MEM_SEED", "127.0.0.1:56199,10.0.0.7")).hasSize(1);
        assertThat(both("GDD_REGISTRY", "consul")).hasSize(1);
        assertThat(both("GDD_MEM_SEED", "127.0.0.1:56199")).isEmpty();
        assertThat(both("GDD_REGISTRY", "gossip")).isEmpty();
    }

    @Test
    void whatFlywayOrTheJvmReadsThemselvesMustBeTheSameForAll() {
        for (var name : List.of("FLYWAY_TABLE", "TZ", "JAVA_OPTS")) {
            var programs = Map.of("desk", Map.of(name, "x"), "stock", Map.<String, String>of());
            assertThat(ProgramVariables.contradictions(programs))
                    .singleElement()
                    .asString()
                    .startsWith(name + " applies to the whole process");
            assertThat(both(name, "x")).isEmpty();
        }
        assertThat(both("FLYWAY_URL", "jdbc:postgresql://db/desk")).hasSize(1);
    }

    @Test
    void aTransportOtherThanHttpIsRefused() {
        assertThat(both("GDD_TRANSPORT", "nats")).hasSize(1);
        assertThat(both("GDD_TRANSPORT", "http")).isEmpty();
    }

    private static List<String> both(String name, String value) {
        return ProgramVariables.contradictions(
                Map.of("a", Map.of(name, value), "b", Map.of(name, value)));
    }
}
