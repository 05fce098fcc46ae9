package io.doudou.cli;

import io.doudou.cli.project.Failure;
import io.doudou.cli.run.RunOptions;
import io.doudou.cli.run.RunningSystem;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The last step of the demo: {@code doudou run}, and a few calls for its console to show. */
final class SystemTour {

    private final Tour tour;
    private final CommandContext context;

    /**
     * @param context in the folder of the project
     */
    SystemTour(Tour tour, CommandContext context) {
        this.tour = tour;
        this.context = context;
    }

    void showAndStop() throws InterruptedException {
        run(addresses -> {
            call(addresses);
            return false;
        });
    }

    /** Runs until the thread is interrupted. */
    void showAndKeepRunning(Runnable afterCalls) throws InterruptedException {
        run(addresses -> {
            call(addresses);
            afterCalls.run();
            return true;
        });
    }

    private void run(RunningSystem.Visitor visitor) throws InterruptedException {
        var terminal = context.terminal();
        tour.heading("One command runs all services of a folder, with a console");
        terminal.line(tour.prompt("doudou run"));
        var options = RunOptions.of(false, List.of(), List.of(), context.environment());
        try (var system =
                new RunningSystem(
                        context.folder(), options, context.shell(), terminal, Version.number())) {
            system.run(visitor);
        }
    }

    private void call(Map<String, String> addresses) throws InterruptedException {
        var service = addresses.getOrDefault(String.valueOf(context.folder().getFileName()), "");
        Tour.check(service.startsWith("http"), "the service did not start");
        expect(service + "/user?id=1", "Ada Lovelace");
        expect(service + "/user?id=7", "user.unknown");
        expect(addresses.getOrDefault("console", ""), "<html");
        context.terminal().done("the service was called twice, and the console responds");
    }

    private static void expect(String url, String content) throws InterruptedException {
        try {
            Tour.check(Tour.send(List.of(url)).contains(content), url + " has no " + content);
        } catch (IOException failed) {
            throw new Failure("the demo failed: " + url + " does not respond: " + failed, failed);
        }
    }
}
