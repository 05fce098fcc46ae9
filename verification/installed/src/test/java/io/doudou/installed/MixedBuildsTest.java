package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.testkit.process.Processes;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/**
 * Edits, an IDE's partial builds, Maven and the commands take turns in one checkout. What is
 * shipped must be what a clean build ships. {@code -Dseed} repeats a run.
 */
@Tag("system")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class MixedBuildsTest {

    private static final int STEPS_OF_A_ROUND = 4;

    /** Each edit replaces the number after a mark. None changes a signature. */
    private static final List<Edit> EDITS =
            List.of(
                    new Edit("Item.java", "@JsonName(\"wire"),
                    new Edit("Item.java", "Item of edit "),
                    new Edit("PageQuery.java", "@Max("),
                    new Edit("ItemPage.java", "Page of edit "),
                    new Edit("Shop.java", "@Min("));

    private record Edit(String file, String mark) {}

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<String> steps = new ArrayList<>();

    /** IntelliJ knows what it has compiled itself, whatever other tools have written since. */
    private final Set<Path> unknownToIde = new LinkedHashSet<>();

    @TempDir private Path home;
    private InstalledRelease user;
    private Path project;
    private IntelliJBuild ide;

    @BeforeEach
    void createAProject() throws Exception {
        System.out.println("seed " + seed);
        user = InstalledRelease.in(home);
        project = home.resolve("shop");
        user.doudou(home, "svc", "init", "shop");
        Files.delete(project.resolve("api/src/main/resources/doudou.contract"));
        replace("Item.java", "package shop;", "package shop;\nimport io.doudou.service.JsonName;");
        replace("Item.java", "String name", "@JsonName(\"wire1\") String name");
        replace("Item.java", "/\\*\\*", "/** Item of edit 1.");
        replace("ItemPage.java", "/\\*\\*", "/** Page of edit 1.");
        user.doudou(project, "run", "--check");
        var release = ReleaseZip.current();
        var defaults = "-Adoudou.defaults=" + release.version().replaceFirst("-.*", "");
        ide =
                new IntelliJBuild(
                        libraries(home.resolve(release.folder())),
                        List.of(defaults, "-Adoudou.serviceVersion=0.1.0-SNAPSHOT"));
    }

    private static List<Path> libraries(Path release) throws IOException {
        var needed =
                Pattern.compile(
                        "(doudou-(generator|core|protobuf|http-.*)|jackson-core|javapoet|jspecify"
                                + "|jakarta.validation-api)-\\d.*(?<!-sources|-javadoc)\\.jar");
        try (var files = Files.walk(release)) {
            return files.filter(it -> needed.matcher("" + it.getFileName()).matches()).toList();
        }
    }

    @Test
    void whatIsShippedIsWhatACleanBuildShips() throws Exception {
        var rounds = new ArrayList<>(List.of("pack", "maven", "pack", "maven"));
        Collections.shuffle(rounds, random);
        for (var tool : rounds) {
            for (int i = 0; i < STEPS_OF_A_ROUND; i++) {
                edit();
                build();
            }
            steps.add(tool);
            if (tool.equals("pack")) {
                assertThat(packed(project)).as(this::history).isEqualTo(packed(cleanCopy()));
            } else {
                assertThat(meaning(builtByMaven()))
                        .as(this::history)
                        .isEqualTo(meaning(packed(cleanCopy())));
            }
        }
    }

    /** A merge may bring only SQL, for which Maven alone would compile nothing. */
    @Test
    void mavenRefusesTwoMigrationsWithOneVersionAndShipsNoRenamedOne() throws Exception {
        var folder =
                Files.createDirectories(project.resolve("service/src/main/resources/db/migration"));
        var maven = new String[] {"mvn", "-B", "-Dmaven.test.skip", "package"};
        Files.writeString(folder.resolve("V1__gift.sql"), "select 1;");
        user.run(project, maven);

        var merged = Files.writeString(folder.resolve("V1__coupon.sql"), "select 2;");
        assertThat(Processes.run(user.builder(project, maven)).output())
                .contains("have the same version", "BUILD FAILURE");

        Files.move(merged, folder.resolve("V2__coupon.sql"));
        user.run(project, maven);
        assertThat(entries(project.resolve("service/target/shop-service.jar")).keySet())
                .filteredOn(name -> name.endsWith(".sql"))
                .containsExactly("db/migration/V1__gift.sql", "db/migration/V2__coupon.sql");
    }

    private void edit() throws IOException {
        var edit = EDITS.get(random.nextInt(EDITS.size()));
        steps.add("edit " + edit.mark());
        var number = 100 + steps.size();
        replace(edit.file(), "(" + Pattern.quote(edit.mark()) + ")\\d+", "$1" + number);
    }

    private void replace(String name, String pattern, String replacement) throws IOException {
        var file = project.resolve("api/src/main/java/shop").resolve(name);
        var text = Files.readString(file);
        assertThat(text).containsPattern(pattern);
        unknownToIde.add(Files.writeString(file, text.replaceFirst(pattern, replacement)));
    }

    private void build() throws Exception {
        switch (random.nextInt(8)) {
            case 0 -> {
                steps.add("run --check");
                user.doudou(project, "run", "--check");
            }
            case 1 -> steps.add("no build");
            default -> {
                steps.add("IDE");
                ide.compile(project.resolve("api"), unknownToIde);
                unknownToIde.clear();
            }
        }
    }

    private Path cleanCopy() throws Exception {
        var copy = Files.createTempDirectory(home, "clean").resolve("shop");
        var script = "cp -R \"$0\" \"$1\" && cd \"$1\" && rm -rf target */target";
        user.run(home, "sh", "-c", script, project.toString(), copy.toString());
        return copy;
    }

    private Map<String, String> packed(Path folder) throws Exception {
        user.doudou(folder, "svc", "pack", "--no-cache");
        return entries(folder.resolve("target/shop/app/shop-api.jar"));
    }

    private Map<String, String> builtByMaven() throws Exception {
        user.run(project, "mvn", "-q", "-pl", "api", "-DskipTests", "package");
        return entries(project.resolve("api/target/shop-api-0.1.0-SNAPSHOT.jar"));
    }

    private static Map<String, String> entries(Path jar) throws IOException {
        var entries = new TreeMap<String, String>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                var bytes = zip.getInputStream(entry).readAllBytes();
                entries.put(entry.getName(), new String(bytes, ISO_8859_1));
            }
        }
        return entries;
    }

    /**
     * The documents, the contract and the names in the codec. The classes of a partial build
     * differ, because they check the constructors of records from class files.
     */
    private static Map<String, String> meaning(Map<String, String> jar) {
        var meaning = new TreeMap<>(jar);
        meaning.keySet().removeIf(name -> !name.matches(".*\\.json|META-INF/doudou/.*[^/]"));
        var names = Pattern.compile("wire\\d+").matcher(jar.get("shop/ShopJson.class")).results();
        meaning.put("codec", names.map(MatchResult::group).distinct().toList().toString());
        return meaning;
    }

    private String history() {
        return "seed " + seed + ": " + steps;
    }
}
