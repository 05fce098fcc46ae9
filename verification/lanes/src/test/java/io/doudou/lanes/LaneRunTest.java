package io.doudou.lanes;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/** Runs lanes in a small tree, with real JVMs. */
class LaneRunTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private Optional<JvmRecord> record = Optional.empty();
    private Optional<Integer> turn = Optional.empty();

    @TempDir private Path root;

    @BeforeEach
    void createTree() throws IOException {
        write(
                "pom.xml",
                "<project><properties><doudou.test.jvm>-XX:TieredStopAtLevel=1"
                        + " -Droot=1</doudou.test.jvm></properties></project>");
        write(".mvn/maven.config", "--batch-mode\n-Dconfig=2\n");
        write("dev/test.d/times.tsv", "# none\n");
        Files.createDirectory(root.resolve("target"));
    }

    @Test
    void aTestHasTheSettingsOfItsPomAndItsTimeIsRecorded() throws Exception {
        module(
                "a",
                """
                @Test void settings() {
                    var all = System.getProperty("root") + System.getProperty("config") + System.getProperty("line");
                    Assertions.assertEquals("12345", all + System.getProperty("own") + System.getenv("OWN"));
                    Assertions.assertTrue(getClass().desiredAssertionStatus());
                    Assertions.assertTrue(new java.io.File("src").isDirectory());
                    System.out.println("NOT RUN a part");
                }
                @Nested class Inner { @RepeatedTest(2) void twice() {} }
                """);
        write(
                "a/pom.xml",
                """
                <project><properties><argLine>-Dline=3</argLine></properties>
                <systemPropertyVariables><own>4</own></systemPropertyVariables>
                <environmentVariables><OWN>5</OWN></environmentVariables></project>
                """);

        assertThat(passes(Lane.DEFAULT, "a")).as(output()).isTrue();
        assertThat(output()).contains("NOT RUN a part", "3 passed, 0 failed, 0 skipped");
        assertThat(root.resolve("target/times-default.tsv"))
                .content()
                .matches("default\ta\tSomeTest\t[\\d.]+\t[\\d.]+\t3\\s+");
        assertThat(root.resolve("a/target/test-default-xml/TEST-junit-jupiter.xml"))
                .content()
                .contains("tests=\"3\"", "<testcase name=\"settings()\"");
    }

    @Test
    void neitherAFailureNorADeadJvmHidesAnotherModule() throws Exception {
        module("dies", "@Test void dies() { Runtime.getRuntime().halt(0); }");
        module(
                "fails",
                "@Test void fails() { throw new Error(\"two\\nlines\"); } @Test void passes() {}");
        module(
                "setup",
                "@BeforeAll static void start() { throw new Error(); } @Test void passes() {}");
        module("passes", "@Test void passes() {}");

        assertThat(passes(Lane.DEFAULT, "dies", "fails", "setup", "passes")).isFalse();
        assertThat(output())
                .contains(
                        "FAILED the JVM of dies has ended with status 0; classes without a result:"
                                + " [SomeTest]")
                .contains("FAILED SomeTest.fails(): java.lang.Error: two lines")
                .contains("passes: 1 passed", "2 passed, 3 failed, 0 skipped");
    }

    @Test
    void aTimeoutNamesTheLineThatWaited() throws Exception {
        module(
                "hangs",
                """
                @Test @Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
                void hangs() throws Exception { new java.util.concurrent.CountDownLatch(1).await(); }
                """);

        assertThat(passes(Lane.DEFAULT, "hangs")).isFalse();
        assertThat(output()).containsPattern("timed out after 2 seconds, at SomeTest.java:\\d");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("thorough")
    void aSkippedTestFailsTheLane() throws Exception {
        module(
                "a",
                "@Test @org.junit.jupiter.api.condition.EnabledOnOs(architectures = \"none\") void"
                        + " off() {} @Test void aborts() { Assumptions.abort(); }");

        assertThat(passes(Lane.DEFAULT, "a")).isFalse();
        assertThat(output()).contains("SomeTest skips a test", "0 passed, 0 failed, 2 skipped");
    }

    @Test
    @Tag("thorough")
    void onlyAModuleWithTestsOfTheLaneGetsAJvm() throws Exception {
        module(
                "a",
                "@Test @Tag(\"system\") void real() {} @Test @Tag(\"system\") @Tag(\"long\") void"
                        + " slow() {}");
        module("b", "@Test void plain() {}");

        assertThat(passes(Lane.SYSTEMS, "a", "b")).isTrue();
        assertThat(output()).contains("[1/1] a: 1 passed");
        assertThat(passes(Lane.TIMING, "a", "b")).isFalse();
        assertThat(output()).contains("This lane has no tests in these modules.");
    }

    @Test
    @Tag("thorough")
    void classesThatFailTogetherStayRedHoweverOftenTheyRun() throws Exception {
        record = recordOf("prose", true);
        module("good", "@Test void passes() {}");
        for (var name : List.of("ATest", "BTest", "CTest")) {
            testClass(
                    "a",
                    name,
                    "@Test void t() { assert System.setProperty(\"p\", \"\") == null; }");
        }

        for (int run = 0; run < 3; run++) {
            output.reset();
            assertThat(passes(Lane.DEFAULT, "a", "good")).isFalse();
            assertThat(output()).contains("2 failed");
        }
        assertThat(output()).contains("1 of 2 JVMs have passed before");
    }

    @Test
    @Tag("thorough")
    void aChangeOfProseRepeatsOnlyTheModulesThatNameAPage() throws Exception {
        module("reads", "@Test void t() { new java.io.File(\"../README" + ".md\"); }");
        module("other", "@Test void t() {}");
        record = recordOf("prose", true);
        assertThat(passes(Lane.DEFAULT, "reads", "other")).isTrue();

        output.reset();
        record = recordOf("other prose", true);

        assertThat(passes(Lane.DEFAULT, "reads", "other")).isTrue();
        assertThat(output()).contains("[1/1] reads: 1 passed");
    }

    @Test
    @Tag("thorough")
    void aFailureWithdrawsAPassAndOutlivesTheNext() throws Exception {
        record = recordOf("prose", false);
        module("a", "@Test void t() { assert !new java.io.File(\"broken\").exists(); }");
        assertThat(passes(Lane.DEFAULT, "a")).isTrue();
        var broken = write("a/broken", "");
        assertThat(passes(Lane.DEFAULT, "a")).isFalse();
        assertThat(root.resolve("code")).isDirectoryNotContaining("glob:**.passed");

        Files.delete(broken);

        assertThat(passes(Lane.DEFAULT, "a")).isTrue();
        assertThat(root.resolve("code")).isDirectoryContaining("glob:**.failed");
    }

    @Test
    void theLongestJobComesFirstAndIsDividedWithoutLosingAClass() throws Exception {
        write(
                "times.tsv",
                "default\tb\tB1\t200\t1\t1\ndefault\tb\tB2\t150\t1\t1\ndefault\ta\tA\t30\t1\t1\n");
        var a = new Job(new BuiltModule(root, "a"), Lane.DEFAULT, 0, List.of("A"));
        var b = new Job(new BuiltModule(root, "b"), Lane.DEFAULT, 0, List.of("B1", "B2", "New"));

        assertThat(new RecordedTimes(root.resolve("times.tsv")).arrange(List.of(a, b), 2))
                .map(Job::classes)
                .containsExactly(List.of("B1"), List.of("B2", "New"), List.of("A"));
    }

    @Test
    @Tag("thorough")
    void aLongClassThatFillsTheMachineRunsAlone() throws Exception {
        write("dev/test.d/times.tsv", "long\ta\tATest\t400\t300\t1\nlong\ta\tBTest\t1\t900\t1\n");
        for (var name : List.of("ATest", "BTest", "WaitingTest")) {
            testClass(
                    "a",
                    name,
                    """
                    @Test @Tag("long") void t() {
                        var unfinished = new java.io.File("target").listFiles(it -> it.getName().endsWith(".tsv") && it.length() == 0);
                        Assertions.assertEquals(1, unfinished.length, "JVMs without a result");
                    }
                    """);
        }

        assertThat(passes(Lane.LONG, "a")).as(output()).isTrue();
        assertThat(output()).contains("3 passed, 0 failed");
    }

    @Test
    void twelveTurnsRunEachExpensiveClassOnceAndAllOthersAlways() throws Exception {
        var expensive = List.of("A", "B", "C", "D", "E", "F", "G");
        var always = List.of("Cheap", "New", "RedisContractTest");
        var times =
                new StringBuilder(
                        "systems\ta\tCheap\t90\t9\t1\nsystems\ta\tRedisContractTest\t90\t90\t1\n");
        expensive.forEach(name -> times.append("systems\ta\t" + name + "\t90\t10\t1\n"));
        var recorded = new RecordedTimes(write("times.tsv", times.toString()));
        var all = Stream.concat(expensive.stream(), always.stream()).toList();
        var job = new Job(new BuiltModule(root, "a"), Lane.SYSTEMS, 0, all);

        var run = new ArrayList<String>();
        for (int number = 7; number < 19; number++) {
            var leftOut = new ArrayList<String>();
            var classes =
                    new Turns(number, recorded)
                            .select(List.of(job), leftOut::add)
                            .getFirst()
                            .classes();
            assertThat(classes).containsAll(always);
            assertThat(Stream.concat(classes.stream(), leftOut.stream()))
                    .containsExactlyInAnyOrderElementsOf(all);
            run.addAll(classes);
        }
        assertThat(run).containsOnlyOnceElementsOf(expensive);
    }

    @Test
    void threeTurnsRunEachExpensiveClassOfTheThoroughLaneOnce() throws Exception {
        var expensive = List.of("A", "B", "C", "D");
        var always = List.of("Cheap", "io.doudou.text.WordsTest");
        var all = Stream.concat(expensive.stream(), always.stream()).toList();
        var times =
                all.stream()
                        .map(it ->
                                "thorough\ta\t%s\t90\t%d\t1\n"
                                        .formatted(it, it.equals("Cheap") ? 14 : 15))
                        .collect(Collectors.joining());
        var recorded = new RecordedTimes(write("times.tsv", times));
        var jobs = List.of(new Job(new BuiltModule(root, "a"), Lane.THOROUGH, 0, all));

        var turns =
                IntStream.of(10, 11, 12)
                        .mapToObj(it -> new Turns(it, recorded).select(jobs, _ -> {}).getFirst())
                        .toList();

        assertThat(turns).allMatch(it -> it.classes().containsAll(always));
        assertThat(turns).flatMap(Job::classes).containsOnlyOnceElementsOf(expensive);
    }

    @Test
    void aVeryExpensiveClassHasATurnOfItsOwn() throws Exception {
        var names = IntStream.range(0, 30).mapToObj(it -> "Class" + it).toList();
        var times =
                names.stream()
                        .map(it ->
                                "systems\ta\t%s\t90\t%d\t1\n"
                                        .formatted(it, it.equals("Class7") ? 600 : 10))
                        .collect(Collectors.joining());
        var job = new Job(new BuiltModule(root, "a"), Lane.SYSTEMS, 0, names);

        var first =
                new Turns(12, new RecordedTimes(write("times.tsv", times)))
                        .select(List.of(job), _ -> {});

        assertThat(first).flatMap(Job::classes).containsExactly("Class7");
    }

    @Test
    @Tag("thorough")
    void theCheapestFormOfTheShopsScenarioRunsInTheTurnsOfOthersAndMustExist() throws Exception {
        var shop = "io.doudou.installed.ShopScenarioTest";
        var deployed = "@Test @Tag(\"system\") void deployed() {}";
        write("dev/test.d/times.tsv", "systems\ta\t" + shop + "\t600\t600\t2\n");
        testClass("a", shop, deployed + " @Test @Tag(\"system\") void inATestSystem() {}");

        turn = Optional.of(0);
        assertThat(passes(Lane.SYSTEMS, "a")).isTrue();
        assertThat(output()).contains("a: 2 passed").doesNotContain("NOT RUN");

        turn = Optional.of(11);
        assertThat(passes(Lane.SYSTEMS, "a")).as(output()).isTrue();
        assertThat(output()).contains("a: 1 passed", "NOT RUN in this turn: " + shop + ", except");
        assertThat(root.resolve("target/times-systems.tsv")).content().contains(Turns.ALWAYS_PART);

        testClass("a", shop, deployed);
        assertThat(passes(Lane.SYSTEMS, "a")).isFalse();
    }

    private boolean passes(Lane lane, String... modules) throws IOException, InterruptedException {
        return new LaneRun(root, List.of(lane), turn, record, new PrintStream(output, true, UTF_8))
                .passes(List.of(modules));
    }

    private Optional<JvmRecord> recordOf(String prose, boolean skips) {
        return Optional.of(new JvmRecord(root.resolve("code"), root.resolve(prose), skips));
    }

    private String output() {
        return output.toString(UTF_8);
    }

    private void module(String name, String members) throws IOException {
        testClass(name, "SomeTest", members);
    }

    private void testClass(String name, String type, String members) throws IOException {
        var classPath = System.getProperty("java.class.path");
        write(name + "/pom.xml", "<project/>");
        write(name + "/target/test-classpath.txt", classPath);
        int dot = type.lastIndexOf('.');
        var head = dot < 0 ? "" : "package " + type.substring(0, dot) + ";";
        var source =
                write(
                        name + "/src/test/java/" + type.replace('.', '/') + ".java",
                        "%s import org.junit.jupiter.api.*; class %s {%s}"
                                .formatted(head, type.substring(dot + 1), members));
        var classes = root.resolve(name + "/target/test-classes").toString();
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(
                                        null,
                                        null,
                                        null,
                                        "-proc:none",
                                        "-cp",
                                        classPath,
                                        "-d",
                                        classes,
                                        source.toString()))
                .isZero();
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return Files.writeString(root.resolve(file), text);
    }
}
