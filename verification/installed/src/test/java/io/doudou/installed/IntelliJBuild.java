package io.doudou.installed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/**
 * Imitates the build of IntelliJ for a change that alters no signature: javac compiles only the
 * changed files into Maven's folders, with the earlier classes on its class path.
 *
 * @param libraries the jars of the project and of the generator
 * @param options those that the POM gives to the generator
 */
record IntelliJBuild(List<Path> libraries, List<String> options) {

    void compile(Path module, Collection<Path> files) throws IOException {
        var classes = module.resolve("target/classes");
        var generated =
                Files.createDirectories(module.resolve("target/generated-sources/annotations"));
        var jars =
                libraries.stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        var arguments = new ArrayList<>(List.of("-g", "-parameters", "-sourcepath", ""));
        arguments.addAll(List.of("-d", classes.toString(), "-s", generated.toString()));
        arguments.addAll(
                List.of("-cp", classes + File.pathSeparator + jars, "-processorpath", jars));
        arguments.addAll(options);
        files.forEach(file -> arguments.add(file.toString()));
        var output = new StringWriter();
        var printer = new PrintWriter(output, true);
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(printer, printer, arguments.toArray(String[]::new)))
                .as(output::toString)
                .isZero();
    }
}
