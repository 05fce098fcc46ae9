package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.schema.Tables;

import org.junit.jupiter.api.Test;

import java.math.BigInteger;

/** Records that were reversed from MySQL work on H2. */
class MySqlIntegersTest {

    @Test
    void theirColumnsHoldTheLargestValues() {
        try (var database = Databases.open(Dialect.H2, Vet.class)) {
            var chip = new BigInteger("18446744073709551615");
            var vets = VetDao.of(database);
            vets.insert(new Vet(0, 4_294_967_295L, (short) 255, Short.MAX_VALUE, chip));
            Tables.update(database, Vet.class);
            assertThat(vets.get(1L))
                    .contains(new Vet(1, 4_294_967_295L, (short) 255, Short.MAX_VALUE, chip));
        }
    }
}
