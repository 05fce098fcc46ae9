package io.doudou.cli;

import static io.doudou.cli.CommandRun.succeeding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.shell.Program;
import io.doudou.cli.shell.Shell;
import io.doudou.contract.Contract;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** No forgotten step leaves a release without a contract. The transcript shows the usual way. */
@Tag("thorough")
class ContractReleaseTest {

    private static final String NAMES =
            """
            package shop.service;
            import io.doudou.broker.Listeners;
            import io.doudou.job.*;
            class Work {
                void add(io.doudou.app.Application app, Schedule often, String unknown) {
                    app.subscribe(Listeners.none().on("sales", _ -> {}).queue("mailer"));
                    app.subscribe(Listeners.none().queue(unknown.isEmpty() ? "a" : "b"));
                    var job = Job.of("report", Schedule.every(java.time.Duration.ofMinutes(5)), this::toString);
                    app.job(job.onOneNode());
                    app.job(Job.of("sweep", often, this::toString));
                }
            }
            """;

    @TempDir private Path folder;
    private Path project;
    private Path file;

    @BeforeEach
    void createProject() {
        succeeding(folder, "svc", "init", "shop");
        project = folder.resolve("shop");
        file = project.resolve("api").resolve(ModuleContract.PATH);
    }

    @Test
    void theFirstReleaseIsRecordedButNotInTheCheckoutOfAPipeline() throws IOException {
        assertThat(file).hasContent(Contract.EMPTY.withHttpOnly(true).text());
        Shell.system().run(Program.in(project, "git", "add", "."));

        assertThatThrownBy(() -> release(Map.of("CI", "true"))).hasMessageContaining("out of date");

        assertThat(release(Map.of())).contains("doudou.contract (check it in)");
        assertThat(Contract.read(file).section("shop.Shop")).isPresent();
        assertThat(project.resolve("api/target/classes/" + Contract.FILE))
                .hasSameBinaryContentAs(file);
    }

    @Test
    void aProjectWithoutTheFileIsWarnedUntilAnUpgradeCreatesIt() throws IOException {
        Files.delete(file);

        assertThat(release(Map.of())).contains("warning: there is no doudou.contract");
        assertThat(succeeding(project, "upgrade", "--keep-defaults"))
                .contains("doudou svc contract");
        assertThat(file).doesNotExist();

        succeeding(project, "upgrade");

        assertThat(Contract.read(file).section("shop.Shop")).isPresent();
    }

    @Test
    void aSecondInterfaceSharesTheReleasedNumbersAndLeavesThePublishedNames() throws IOException {
        succeeding(project, "svc", "contract");
        succeeding(project, "svc", "proto");
        var query = project.resolve("api/src/main/java/shop/PageQuery.java");
        Files.writeString(
                query,
                Files.readString(query)
                        .replace("String name,", "String color, @Nullable String name,"));
        var shop = Files.readString(query.resolveSibling("Shop.java"));
        Files.writeString(
                query.resolveSibling("Admin.java"),
                shop.replace("interface Shop", "interface Admin"));

        succeeding(project, "svc", "proto");

        assertThat(file.resolveSibling("shop/messages.proto"))
                .content()
                .contains("string color = 5;");
        assertThat(file.resolveSibling("shop/Shop.proto")).content().contains("(GetItemRequest)");
        assertThat(succeeding(project, "svc", "proto")).doesNotContain("wrote");

        Files.delete(file);
        assertThat(CommandRun.of(new ProjectShell(), project, "svc", "proto").output())
                .contains("were moved to doudou.contract, which lacks them");
    }

    @Test
    void beforeTheFirstReleaseANewProtoFileWarnsOfWhatCallersLose() throws IOException {
        assertThat(succeeding(project, "svc", "proto")).doesNotContain("is gone");
        var source = project.resolve("api/src/main/java/shop/Shop.java");
        Files.writeString(
                source,
                Files.readString(source)
                        .replace("int id", "int number")
                        .replace("Item getItem(", "PageQuery getItem("));
        FileTree.delete(project.resolve("service/src"));

        assertThat(succeeding(project, "svc", "proto"))
                .contains(
                        "GetItemRequest.id is gone",
                        "GetItem(GetItemRequest) returns (Item) is gone");
    }

    @Test
    void mavenCompilesAgainWhatWasBuiltDespiteABreak() throws IOException {
        succeeding(project, "svc", "contract");
        succeeding(project, "run", "--check");
        var state =
                project.resolve(
                        "api/target/maven-status/maven-compiler-plugin/compile/default-compile");
        var inputs = Files.createFile(state.resolve("inputFiles.lst"));
        var source = project.resolve("api/src/main/java/shop/Shop.java");
        Files.writeString(source, Files.readString(source).replace("int id", "int number"));

        assertThat(succeeding(project, "run", "--check")).contains("getItem.id was removed");
        assertThat(inputs).doesNotExist();
        assertThat(Files.readAllLines(state.resolve("createdFiles.lst")))
                .contains("shop/Shop.class", Contract.FOLDER + "shop.Shop");
    }

    @Test
    void aFileOfTheFirstFormatStaysValidUntilTheCommandRecordsMore() throws IOException {
        edit(
                "api/src/main/java/shop/Shop.java",
                "Item getItem(",
                "@io.doudou.service.Public Item getItem(");
        addToService(NAMES);
        succeeding(project, "svc", "contract");
        Files.delete(project.resolve("service").resolve(ModuleContract.PATH));
        var first = Contract.read(file).withHttpOnly(false).inFormat(Contract.FIRST_FORMAT).text();
        Files.writeString(file, first);

        assertThat(succeeding(project, "svc", "contract", "--check")).contains("would record more");
        release(Map.of("CI", "true"));
        assertThat(file).hasContent(first);

        succeeding(project, "svc", "contract");
        assertThat(file).content().contains("format 2", " public");
    }

    @Test
    void aRenamedQueueOrJobShipsOnlyWhenEachIsAcceptedByName() throws IOException {
        addToService(NAMES);
        succeeding(project, "svc", "contract");
        addToService(
                NAMES.replace("mailer", "sender")
                        .replace("report", "digest")
                        .replace("sweep", "clean"));

        assertThatThrownBy(() -> release(Map.of())).hasMessageContaining("break the contract");
        assertThat(
                        CommandRun.of(
                                        new ProjectShell(),
                                        project,
                                        "svc",
                                        "contract",
                                        "--accept",
                                        "all")
                                .output())
                .contains(
                        "--accept queue:mailer job:report\n", "queue:mailer was renamed to sender");
        assertThat(succeeding(project, "svc", "contract", "--accept", "queue:mailer", "job:report"))
                .contains("Stop the publishers");
        release(Map.of());
    }

    @Test
    void whatWasRecordedAfterTheShippedRevisionCanBeCorrected() throws IOException {
        var query = "api/src/main/java/shop/PageQuery.java";
        succeeding(project, "svc", "contract");
        git("add", ".");
        git(
                "-c",
                "user.name=Ada",
                "-c",
                "user.email=ada@example.com",
                "commit",
                "--no-gpg-sign",
                "-m",
                "Ship");
        edit(query, "String name,", "String colr, @Nullable String name,");
        assertThat(succeeding(project, "svc", "contract"))
                .contains("Noted: PageQuery.colr is new", "service first");
        var withTypo = Files.readString(file);
        edit(query, "colr", "color");
        edit(query, "String kind,", "@io.doudou.service.JsonName(\"sort\") String kind,");

        assertThat(
                        CommandRun.of(
                                        new ProjectShell(),
                                        project,
                                        "svc",
                                        "contract",
                                        "--since",
                                        "HEAD")
                                .output())
                .contains("PageQuery.kind was removed")
                .doesNotContain("colr");
        assertThat(file).hasContent(withTypo);

        edit(query, "\"sort\"", "\"kind\"");
        succeeding(project, "svc", "contract", "--since", "HEAD");
        assertThat(file).content().contains("color string? #5").doesNotContain("colr");
    }

    private void git(String... arguments) {
        assertThat(
                        Shell.system()
                                .run(Program.in(project, "git").with(List.of(arguments)))
                                .succeeded())
                .isTrue();
    }

    private void edit(String path, String from, String to) throws IOException {
        var source = project.resolve(path);
        Files.writeString(source, Files.readString(source).replace(from, to));
    }

    private void addToService(String source) throws IOException {
        Files.writeString(project.resolve("service/src/main/java/shop/service/Work.java"), source);
    }

    private String release(Map<String, String> environment) {
        var output = new StringWriter();
        ProjectContracts.buildRelease(
                new CommandContext(
                        CommandRun.terminal(output),
                        new ProjectShell(),
                        project,
                        environment,
                        Ticker.system()));
        return output.toString();
    }
}
