package io.doudou.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.shell.Terminal;
import io.doudou.release.StricterRule;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** What an upgrade to 0.3.0 finds in a project. In the texts of files, ~ is a line end. */
class FindingsTest {

    private static final String RELEASE = "0.3.0";
    private static final String PROGRAM = "import io.doudou.app.Application;~void main() {~%s }";

    private Path root;

    @BeforeEach
    void create(@TempDir Path folder) throws IOException {
        root = folder.resolve("shop");
        pom("0.1.0", "0.1.0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            textBlock =
                    """
                    .env.prod         ! A=1~export GDD_MANAGE_ENABLE = true                     ! 2 ! every local program
                    ../.env           ! GDD_BROKER=redis                                        ! 1 ! noeviction
                    .env              ! GDD_LOGIN_API_KEYS="a:hush admin~b:hush"                ! 1 ! Add the commas
                    .env              ! GDD_LOGIN_API_KEYS='a:hush,~# admin~b:hush'             ! 1 ! Add the commas
                    k8s/a.yaml        ! data:~  GDD_LOGIN_PASSWORDS: |~    a:hush~    b:hush    ! 2 ! Add the commas
                    k8s/a.yaml        ! env:~- name: GDD_BROKER~  value: "redis"                ! 2 ! noeviction
                    k8s/a.yaml        ! - name: GDD_GATEWAY_PREFIXES~  valueFrom:~    x: hush   ! 1 ! @Public
                    k8s/a.yaml        ! kind: PodDisruptionBudget                               ! 1 ! AlwaysAllow
                    Dockerfile        ! ENV GDD_MEM_KEY=hush GDD_BROKER=redis                   ! 1 ! noeviction
                    start.sh          ! doudou gateway --gateway-prefixes /pay=payments         ! 1 ! /pay=payments
                    src/main/java/data/A.java ! /* a~b */ f("http://hush"); Outbox.of(a, b);    ! 2 ! rollback
                    src/main/java/A.java      ! rows.updatePresent(row);                        ! 1 ! [defaults 0.3.0] These calls
                    src/main/java/A.java      ! @Override~@RolesAllowed("a") public void f() {} ! 1 ! Move it to the interface
                    src/main/resources/db/migration/V1_undo.sql ! drop table a                  ! 1 ! manual use
                    ../stock/build.gradle     ! implementation 'io.doudou:doudou:0.1.0'         ! 1 ! this Gradle build
                    """)
    void aStepNamesItsLineAndNoValue(String file, String text, int line, String advice)
            throws IOException {
        write(file, text);

        assertThat(report()).contains("  " + file + ":" + line, advice).doesNotContain("hush");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            textBlock =
                    """
                    .env                 ! # GDD_BROKER=redis~GDD_MEM_LABEL=~GDD_MEM_KEY=""~GDD_RATE_ROUTES= # none
                    .env                 ! GDD_BROKER=memory # or redis
                    .env                 ! GDD_LOGIN_PASSWORDS="a:b,~c:d" # staff
                    .env                 ! GDD_MANAGE_ENABLE=true~GDD_MANAGE_TRUST_LOOPBACK=false
                    a.yaml               ! kind: PodDisruptionBudget~unhealthyPodEvictionPolicy: AlwaysAllow
                    target/.env          ! GDD_BROKER=redis
                    src/main/java/A.java ! // Outbox.of(a, b)~/** @JsonIgnore */
                    src/test/java/A.java ! Outbox.of(a, b)
                    src/main/resources/db/migration/V2_1__price.sql ! drop table a
                    """)
    void whatDoesNotConcernTheProjectIsLeftOut(String file, String text) throws IOException {
        var before = report();

        write(file, text);

        assertThat(report()).isEqualTo(before).contains("Not searched: settings outside");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void eachPrefixIsNamedWithoutItsAddress(String encoding) throws IOException {
        var text =
                "\ufeff# a\r\n"
                        + "GDD_GATEWAY_PREFIXES=\"/pay=payments keep,\r\n"
                        + "/old=http://a:hush@old, /x=open all verbatim\"\r\n";
        Files.writeString(root.resolve(".env"), text, Charset.forName(encoding));

        assertThat(report())
                .contains(".env:2  /pay=payments", ".env:2  /old")
                .doesNotContain("hush", "/x");
    }

    @Test
    void theFiltersOfEachGatewayAreFoundButNotThoseOfServicesOrStreams() throws IOException {
        write("a/src/main/java/A.java", PROGRAM.formatted("Gateway.on(app)~.filter(A::guard);"));
        write(
                "b/src/main/java/B.java",
                PROGRAM.formatted("app.filter((in, next) -> f()); Gateway.on(app);"));
        write(
                "c/src/main/java/C.java",
                PROGRAM.formatted("Gateway.on(app); all.filter(it -> true);"));
        write("d/src/main/java/D.java", PROGRAM.formatted("app.filter(D::guard);"));

        assertThat(Searches.gatewayFilters(ProjectText.read(root)).map(it -> it.text(root)))
                .containsExactly("a/src/main/java/A.java:4", "b/src/main/java/B.java:3");
        assertThat(report())
                .containsSubsequence("Security:", "Test each guard", "A.java:4", "B.java:3");
    }

    @Test
    void aFileAboveAServiceIsNamedOnlyIfItWouldAddValues() throws IOException {
        write("orders/src/main/java/A.java", PROGRAM.formatted(""));
        write(".env", "PAY_KEY=hush");
        assertThat(report()).doesNotContain("ships its secrets");

        write("orders/.env", "GDD_PORT=1");

        assertThat(report()).contains("ships its secrets", "  .env:1").doesNotContain("hush");
    }

    @Test
    void theRemedyOfOneServiceDoesNotHideAnother() throws IOException {
        write("a/.env", "GDD_MANAGE_ENABLE=true~GDD_MANAGE_TRUST_LOOPBACK=false");
        write("b/.env", "GDD_MANAGE_ENABLE=true");

        assertThat(report()).contains("b/.env:1").doesNotContain("a/.env");
    }

    @Test
    void aGradleProjectHearsOfSecurityFirstAndThenOfData() throws IOException {
        Files.delete(root.resolve("pom.xml"));
        write("build.gradle", "implementation 'io.doudou:doudou:0.2.0'");
        write(".env", "GDD_KAFKA_USER=a~GDD_BROKER=redis~GDD_MANAGE_ENABLE=on");

        assertThat(report())
                .containsSubsequence("Security:", ".env:3", "Data:", ".env:2", ".env:1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.3.0-alpha-2038-g35a8834d",
                "0.3.0-alpha-0-g35a8834d",
                "0.3.0-alpha-2040-g0a"
            })
    void aBuildBeforeTheReleaseIsUpgradedWithoutTheStepsBehindIt(String version)
            throws IOException {
        pom(version, RELEASE);
        write(".env", "GDD_BROKER=redis~GDD_GATEWAY_PREFIXES=/pay=payments");

        var plan = UpgradePlan.of(root, RELEASE, true);

        assertThat(plan.files().get(root.resolve("pom.xml")).text())
                .contains("<version>" + RELEASE + "<");
        assertThat(plan.leftovers()).isEmpty();
        assertThat(report()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            textBlock =
                    """
                    return Download.of(folder.resolve(f(a, b)));   ! media type
                    app.subscribe(OrdersTopics.of(shop));          ! readiness
                    Source<Row> getRows();                         ! GDD_WRITE_TIMEOUT
                    app.subscribe(OrdersTopics.of(shop));          ! dead letter with any defaults
                    it.queue("${q}");                              ! refers to a setting
                    """)
    void whatChangesNowIsPrintedBeforeWhatWaits(String code, String advice) throws IOException {
        pom("0.3.0", "0.3.0");
        write("src/main/java/A.java", code);
        write("src/main/resources/doudou.contract", "");

        assertThat(report("0.4.0", UpgradeStep.all(), true))
                .containsSubsequence(
                        advice, "Security, once you raise the defaults:", "[defaults 0.4.0]");
    }

    @Test
    void aProjectWithALoginLearnsThatItsTestsNeedACaller() throws IOException {
        pom("0.4.0", "0.4.0");
        assertThat(report("0.5.0", UpgradeStep.all(), false)).doesNotContain("needs a caller");

        write("orders/src/main/resources/META-INF/doudou/needs-login", "");

        assertThat(report("0.5.0", UpgradeStep.all(), false)).contains("needs a caller");
    }

    @Test
    void aStepThatNoLineCanShowNamesTheBuildFile() throws IOException {
        write("api/pom.xml", "<project/>");

        assertThat(Detector.of(List.of("always")).find(ProjectText.read(root)))
                .containsExactly(new Place(root.resolve("pom.xml"), 1, ""));
    }

    @Test
    void aRuleWithoutADetectorIsAlwaysPrinted() {
        assertThat(report(List.of())).contains(StricterRule.LOSSY_DAO_CALLS.summary());
    }

    @Test
    void aFileThatIsTooLargeIsNamed() throws IOException {
        write("all.yaml", " ".repeat(5 << 20));

        assertThat(report()).contains("too large: all.yaml");
    }

    private String report() {
        return report(UpgradeStep.all());
    }

    private String report(List<UpgradeStep> table) {
        return report(RELEASE, table, false);
    }

    private String report(String release, List<UpgradeStep> table, boolean keepsDefaults) {
        var output = new StringWriter();
        var out = new PrintWriter(output);
        new Findings(UpgradePlan.of(root, release, !keepsDefaults), release, table)
                .print(new Terminal(out, out, false, true, () -> Instant.EPOCH), keepsDefaults);
        return output.toString();
    }

    private void pom(String version, String defaults) throws IOException {
        var pom =
                """
                <project>
                  <parent><groupId>io.doudou</groupId><artifactId>doudou-parent</artifactId><version>%s</version></parent>
                  <version>1</version>
                  <properties><doudou.defaults>%s</doudou.defaults></properties>
                </project>
                """;
        write("pom.xml", pom.formatted(version, defaults));
    }

    private void write(String file, String text) throws IOException {
        FileTree.write(root.resolve(file).normalize(), text.replace('~', '\n'));
    }
}
