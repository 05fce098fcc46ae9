package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code ddl migration} gives no version out again that a deployed database may have run. */
@Tag("thorough")
class RemovedMigrationTest {

    private static final String FOLDER = "service/src/main/resources/db/migration/";

    @TempDir private Path folder;
    private MigratingProject project;

    @BeforeEach
    void commitTheFirstMigration() throws IOException {
        project = MigratingProject.create(folder, "h2");
        git("init");
        commit();
        project.declare(List.of("stars"));
    }

    @Test
    void theVersionOfARevertedMigrationIsSkippedAndItsFileCanBeRestored() throws IOException {
        project.write("V2__size.sql", MigratingProject.adding("size"));
        commit();
        git("revert --no-edit HEAD");

        var output = migrate("stars");

        assertThat(output).contains("V3__stars.sql", "V2__size.sql was committed");
        project.declare(List.of("stars", "likes"));
        assertThat(migrate("likes")).contains("V4__likes.sql").doesNotContain("was committed");
        var advice = output.lines().filter(it -> it.contains("git restore")).findFirst();
        git(advice.orElseThrow().replaceFirst(".*: git ", ""));
        assertThat(project.home().resolve(FOLDER + "V2__size.sql")).exists();
    }

    @Test
    void aDeletionThatIsNotCommittedCountsToo() throws IOException {
        project.remove("V1__first.sql");

        assertThat(migrate("again")).contains("V2__again.sql", "V1__first.sql was committed");
    }

    @Test
    void aDraftAndAnotherBranchTakeNoVersion() throws IOException {
        git("switch -c other");
        project.write("V2__other.sql", MigratingProject.adding("size"));
        commit();
        git("switch -");
        assertThat(migrate("draft")).contains("V2__draft.sql");
        project.remove("V2__draft.sql");

        assertThat(migrate("stars")).contains("V2__stars.sql").doesNotContain("was committed");
    }

    private String migrate(String name) {
        var run = project.run("ddl migration " + name);
        assertThat(run.status()).as(run.output()).isZero();
        return run.output();
    }

    private void commit() {
        git("add " + FOLDER);
        git("commit -m migration");
    }

    private void git(String words) {
        var line = "git -c user.name=Ada -c user.email=ada@example.com -c commit.gpgSign=false ";
        var outcome = Shell.system().run(Program.in(project.home(), (line + words).split(" ")));
        assertThat(outcome.status()).as("%s", outcome.lines()).isZero();
    }
}
