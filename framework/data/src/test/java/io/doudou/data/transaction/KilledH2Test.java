package io.doudou.data.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;
import io.doudou.testkit.JavaLauncher;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** The default database keeps each confirmed commit, and no part of another, through kill -9. */
@Tag("thorough")
class KilledH2Test {

    private static final int KILLS = 2;
    private static final int COMMITS = 150;
    private static final int WRITERS = 3;
    private static final String CONFIRMED = "committed ";

    @TempDir private Path folder;

    @Test
    void confirmedCommitsSurvive() throws Exception {
        var confirmed = new HashSet<Long>();
        for (int round = 1; round <= KILLS; round++) {
            confirmed.addAll(writeUntilKilled(round));
        }
        var url = "jdbc:h2:file:" + folder.resolve("data/db") + ";DATABASE_TO_LOWER=TRUE";
        try (var database = Database.at(url)) {
            var stored =
                    PostingDao.of(database).select(noCondition()).stream()
                            .map(Posting::id)
                            .collect(Collectors.toSet());
            assertThat(stored).containsAll(confirmed).allMatch(id -> stored.contains(-id));
        }
    }

    private Set<Long> writeUntilKilled(int round) throws Exception {
        // The default database listens for a second process.
        var command =
                JavaLauncher.plainCommand(Program.class.getName(), "-Dh2.bindAddress=127.0.0.1");
        command.add(Integer.toString(round));
        var program =
                Bounded.start(
                        new ProcessBuilder(command)
                                .directory(folder.toFile())
                                .redirectErrorStream(true));
        var confirmed = new HashSet<Long>();
        var others = new StringBuilder();
        try (var output = program.inputReader(StandardCharsets.UTF_8)) {
            try {
                while (confirmed.size() < COMMITS) {
                    var line = output.readLine();
                    assertThat(line).as("the program has ended: %s", others).isNotNull();
                    if (line.startsWith(CONFIRMED)) {
                        confirmed.add(Long.valueOf(line.substring(CONFIRMED.length())));
                    } else {
                        others.append(line).append('\n');
                    }
                }
            } finally {
                Bounded.kill(program);
            }
        }
        return confirmed;
    }

    /** Stores pairs of rows on several threads, and prints each commit. */
    static final class Program {

        private static final long IDS_PER_WRITER = 100_000;

        public static void main(String[] arguments) {
            // H2 waits for the lock file of a killed process, and longer on a busy machine.
            var database =
                    Database.of(
                            Settings.none()
                                    .with(
                                            DatabaseOptions.CONNECTION_TIMEOUT,
                                            Duration.ofMinutes(1)));
            Tables.update(database, Posting.class);
            for (int writer = 0; writer < WRITERS; writer++) {
                long first = (Long.parseLong(arguments[0]) * WRITERS + writer) * IDS_PER_WRITER;
                Thread.ofPlatform().start(() -> write(database, first));
            }
        }

        private static void write(Database database, long first) {
            var postings = PostingDao.of(database);
            for (long next = first; next < first + IDS_PER_WRITER; next++) {
                long id = next;
                database.transaction(() -> {
                    postings.insert(new Posting(id, 1));
                    postings.insert(new Posting(-id, -1));
                });
                System.out.println(CONFIRMED + id);
            }
        }
    }
}
