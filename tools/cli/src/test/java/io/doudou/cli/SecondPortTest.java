package io.doudou.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Saves of a program that starts a server of its own. */
@Timeout(600)
@Tag("thorough")
class SecondPortTest {

    /** All versions in one process want the same port. */
    private static final String PROGRAM =
            """
            import com.sun.net.httpserver.HttpServer;
            import io.doudou.app.Application;
            import java.net.InetSocketAddress;

            @io.doudou.service.Service
            interface Words {
                String getWord();
            }

            class Main {
                void main(String[] args) throws Exception {
                    var address = new InetSocketAddress("127.0.0.1", Integer.getInteger("second", 0));
                    var second = HttpServer.create(address, 0);
                    second.start();
                    System.setProperty("second", "" + second.getAddress().getPort());
                    System.out.println("serving %1$s");
                    Application.from(args).serve(WordsRoutes.of(() -> "%1$s")).%2$s;
                }
            }
            """;

    @TempDir private Path folder;

    @Test
    void theProcessRestartsOnlyIfTheServerWasLeftRunning() throws Exception {
        CommandRun.succeeding(folder, "svc", "init", "words");
        ProjectShell.listLibraries(folder.resolve("words"));
        save("one", "beforeStop(() -> second.stop(0)).start()");
        try (var run = new RunningFolder(folder.toRealPath())) {
            run.awaitResponse("words", "/word", "one");

            save("two", "start()");
            run.awaitResponse("words", "/word", "two");
            assertThat(run.output()).doesNotContain("restarting");

            save("three", "start()");
            run.awaitResponse("words", "/word", "three");
            assertThat(run.output())
                    .containsOnlyOnce("restarting the process")
                    .doesNotContain("the next save");
            assertThat(run.children()).hasSize(1);
        }
    }

    @Test
    void aSingleFileWhoseMainMethodWaitsRestartsToo() throws Exception {
        var file = folder.toRealPath().resolve("Main.java");
        try (var service = WatchedProject.start(file, PROGRAM.formatted("one", "run()"))) {
            service.edit("serving one", "serving two");

            service.awaitLine(
                    "restarting the process, because the previous code may still hold a port");
            service.awaitLine("serving two");
            service.awaitLine("listening on");
            assertThat(service.stop()).isZero();
        }
    }

    private void save(String word, String start) throws IOException {
        var text = "package words.service;\n" + PROGRAM.formatted(word, start);
        Files.move(
                Files.writeString(folder.resolve("saved.tmp"), text),
                folder.resolve("words/service/src/main/java/words/service/Main.java"),
                StandardCopyOption.ATOMIC_MOVE);
    }
}
