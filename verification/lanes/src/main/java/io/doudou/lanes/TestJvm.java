package io.doudou.lanes;

import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.reporting.legacy.xml.LegacyXmlReportGeneratingListener;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The main class of a {@link Job}. Its arguments are the lane, the file of results, the folder for
 * JUnit's XML, and classes.
 */
final class TestJvm {

    private TestJvm() {}

    public static void main(String[] arguments) throws IOException {
        // As Surefire does. The flag -ea would also check the JDK's HTTP client, which then fails.
        ClassLoader.getSystemClassLoader().setDefaultAssertionStatus(true);
        var classes = Stream.of(arguments).skip(3).map(TestJvm::selector).toList();
        var request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(classes)
                        .filters(Lane.named(arguments[0]).filter());
        try (var results = new PrintStream(arguments[1], StandardCharsets.UTF_8)) {
            var errors = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
            LauncherFactory.create()
                    .execute(
                            request.build(),
                            new ResultWriter(results, System.out),
                            new LegacyXmlReportGeneratingListener(Path.of(arguments[2]), errors));
        }
        // Tests may have left threads that are no daemons.
        System.exit(0);
    }

    private static DiscoverySelector selector(String name) {
        return name.contains("#")
                ? DiscoverySelectors.selectMethod(name)
                : DiscoverySelectors.selectClass(name);
    }
}
