package io.doudou.data;

import static io.doudou.data.SilentConnectionsTest.execute;
import static io.doudou.data.SilentConnectionsTest.open;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Arrays;

/** No change reaches an H2 file while another transaction is being written to it. */
class CommitTurnsTest {

    @Test
    void theProgramsOwnSqlWaitsForItsTurn(@TempDir Path folder) throws Exception {
        try (var database = open("jdbc:h2:" + folder.resolve("db"), 2)) {
            execute(database, "create table seat (id int)");
            var writer =
                    Thread.ofPlatform()
                            .unstarted(() -> execute(database, "insert into seat values (1)"));
            database.connections()
                    .commitTurns()
                    .run(() -> {
                        writer.start();
                        eventually(() ->
                                !writer.isAlive()
                                        || Arrays.toString(writer.getStackTrace())
                                                .contains("CommitTurns.run"));
                        assertThat(database.jooq().fetch("select * from seat")).isEmpty();
                    });
            Bounded.join(writer);
            assertThat(database.jooq().fetch("select * from seat")).hasSize(1);
        }
    }
}
