package io.doudou.installed;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.testkit.DatabaseServer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Every node of the library is replaced by a version with a new method and a new column, rolled
 * back, and given new secrets. The nodes are packed programs, and a visitor reads and writes all
 * the time.
 */
@Tag("system")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RollingUpdateTest {

    private static final String OLD = "0a".repeat(32);
    private static final String NEW = "0b".repeat(32);

    @TempDir static Path folder;
    private static PackedLibrary first;
    private static PackedLibrary next;

    @AutoClose private final DatabaseServer postgres = DatabaseServer.postgres();
    private final String database = postgres.newDatabase();
    private final Path password = folder.resolve("password");
    private final List<LibraryNode> nodes = new ArrayList<>();
    private List<String> defaults = List.of();

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void pack() throws Exception {
        first = PackedLibrary.of("HEAD", ReleaseZip.current(), folder.resolve("current"));
        next = first.next();
    }

    @BeforeEach
    void requirePassword() throws Exception {
        Files.writeString(password, OLD + "\n");
        postgres.execute("create user library superuser password '" + OLD + "'");
        var rules = Path.of(value("show hba_file"));
        Files.writeString(rules, "host all library all scram-sha-256\n" + Files.readString(rules));
        postgres.execute("select pg_reload_conf()");
    }

    @AfterEach
    void stopAll() {
        stop(List.copyOf(nodes));
    }

    @Test
    void noCallFailsAndNoWriteIsLostOrDoubled() throws Exception {
        updateRollBackAndRotate(first);
    }

    @Test
    @Tag("long")
    void theSameHoldsBesideNodesOfThePreviousRelease() throws Exception {
        beginWith(ReleaseZip.previousCommit());
    }

    @Test
    @Tag("long")
    void theSameHoldsBesideNodesOfRelease010() throws Exception {
        beginWith("dd47eba76");
    }

    @Test
    @Tag("long")
    void theSameHoldsBesideNodesOfRelease020() throws Exception {
        beginWith("991f2194");
    }

    @Test
    @Tag("long")
    void theSameHoldsBesideNodesOfRelease040() throws Exception {
        beginWith("0aeb14f4d");
    }

    private void beginWith(String commit) throws Exception {
        var zip = ReleaseZip.of(commit);
        // As the manual says, a team raises the defaults after the update.
        defaults = List.of("GDD_DEFAULTS=" + zip.version());
        updateRollBackAndRotate(PackedLibrary.of(commit, zip, folder.resolve(commit)));
    }

    private void updateRollBackAndRotate(PackedLibrary old) throws Exception {
        var variables = List.of("GDD_MEM_KEY=" + OLD, "GDD_MANAGE_PASS=" + OLD, "DB_PASSWD=" + OLD);
        start(old, variables);
        var visitor = new LibraryVisitor(nodes.getLast());
        try (visitor) {
            visitor.awaitRounds(3);
            replace(next, variables, visitor);
            replace(old, variables, visitor);
            rotateSecrets(visitor);
        }
        assertStoredOnce(visitor.rounds());
    }

    /** The steps of the manual's page on secrets. */
    private void rotateSecrets(LibraryVisitor visitor) throws Exception {
        replace(next, mounted(OLD, NEW), visitor);
        assertThat(List.of(scrape(OLD), scrape(NEW))).containsOnly(200);
        Files.writeString(password, NEW + "\n");
        postgres.execute("alter user library password '" + NEW + "'");
        replace(next, mounted(NEW, OLD), visitor);
        assertThat(List.of(scrape(OLD), scrape(NEW))).containsOnly(200);
        replace(next, mounted(NEW), visitor);
        assertThat(List.of(scrape(OLD), scrape(NEW))).containsExactly(401, 200);
    }

    /** Settings that name files: with the secret in use, and maybe another that is accepted. */
    private List<String> mounted(String... secrets) throws IOException {
        return List.of(
                "DB_PASSWD_FILE=" + password,
                "GDD_MEM_KEY_FILE=" + file(String.join(",", secrets)),
                "GDD_MANAGE_PASS_FILE=" + file(secrets[0]),
                "GDD_MANAGE_OTHER_PASS_FILE=" + (secrets.length > 1 ? file(secrets[1]) : ""));
    }

    private static Path file(String secret) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "secret", ""), secret + "\n");
    }

    /** The catalog goes last, because the loans of its version may need its new method. */
    private void replace(PackedLibrary version, List<String> secrets, LibraryVisitor visitor)
            throws Exception {
        var before = List.copyOf(nodes);
        start(version, secrets);
        visitor.moveTo(nodes.getLast());
        visitor.awaitRounds(10);
        stop(before.subList(1, before.size()));
        stop(before.subList(0, 1));
        visitor.awaitRounds(3);
    }

    private void start(PackedLibrary version, List<String> secrets) throws Exception {
        var settings = new ArrayList<>(secrets);
        if (version.release() == next.release()) {
            settings.addAll(defaults);
        }
        settings.addAll(
                List.of(
                        "GDD_DB_URL=" + database.replace("?user=postgres", ""),
                        "DB_USER=library",
                        "GDD_MANAGE_ENABLE=true",
                        "GDD_MANAGE_USER=ops",
                        "LIBRARY_KEY=" + LibraryVisitor.KEY));
        for (var program : List.of("catalog", "members", "loans", "gateway")) {
            var node = new LibraryNode(version.command(program), settings, nodes);
            nodes.add(node);
            node.awaitReady();
            if (version.release() != next.release()) {
                node.awaitStarted();
            }
        }
    }

    private void stop(List<LibraryNode> some) {
        nodes.removeAll(some);
        some.forEach(LibraryNode::terminate);
        some.forEach(LibraryNode::close);
    }

    private int scrape(String secret) throws Exception {
        var login =
                "Basic " + Base64.getEncoder().encodeToString(("ops:" + secret).getBytes(UTF_8));
        return nodes.getFirst().send("GET /go-doudou/prometheus", login, "").statusCode();
    }

    private void assertStoredOnce(int rounds) throws SQLException {
        for (var rows : List.of("t_book", "t_book where remark = 'lent'", "t_member", "t_loan")) {
            assertThat(value("select count(*) from " + rows)).as(rows).isEqualTo("" + rounds);
        }
        assertThat(value("select max(times_lent) from t_book")).isEqualTo("1");
        // Only the event of its loan tells a book that it is lent.
        eventually(() -> value("select count(*) from t_book where on_loan <> 1").equals("0"));
    }

    private String value(String query) throws SQLException {
        try (var connection = DriverManager.getConnection(database);
                var rows = connection.createStatement().executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }
}
