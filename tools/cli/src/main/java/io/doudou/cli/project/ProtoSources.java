package io.doudou.cli.project;

import io.doudou.cli.shell.Shell;
import io.doudou.cli.shell.Terminal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Java sources that Maven generates from the {@code .proto} files of a project. */
public record ProtoSources(Project project) {

    private static final Pattern SERVICE =
            Pattern.compile("(?ms)^package (\\S+);.*^public interface (\\w+)");

    /**
     * Runs Maven if they are missing or outdated, and prints the warnings about the files.
     *
     * @throws Failure with the errors of {@code protoc}
     */
    public void update(Shell shell, Terminal terminal) {
        if (modules().allMatch(ProtoSources::isCurrent)) {
            return;
        }
        List<String> warnings;
        try (var step = terminal.step("Generating Java from the .proto files")) {
            warnings = new Maven(shell).generateFromProto(project);
            step.done();
        }
        warnings.forEach(terminal::warning);
    }

    public List<Path> files() {
        return modules().flatMap(module -> files(module).stream()).toList();
    }

    /** The qualified names of the service interfaces. */
    public List<String> services() {
        return files().stream()
                .flatMap(file -> SERVICE.matcher(SourceText.read(file).text()).results())
                .map(each -> each.group(1) + "." + each.group(2))
                .toList();
    }

    /** Those of some types, each with its source, that were not generated. */
    public Map<String, Path> handwritten(Map<String, Path> types) {
        var written = new LinkedHashMap<>(types);
        written.values().removeAll(files());
        return written;
    }

    private Stream<Module> modules() {
        return project.modules().stream()
                .filter(module -> Files.isDirectory(module.folder().resolve("src/main/protobuf")))
                .filter(module ->
                        Files.exists(pom(module))
                                && SourceText.read(pom(module)).text().contains("doudou-protoc"));
    }

    private static boolean isCurrent(Module module) {
        var inputs = new ArrayList<>(Module.files(module.folder().resolve("src/main"), ".proto"));
        inputs.add(pom(module));
        var changed =
                inputs.stream().map(Build::modified).max(Comparator.naturalOrder()).orElseThrow();
        return files(module).stream().anyMatch(file -> Build.modified(file).compareTo(changed) > 0);
    }

    private static List<Path> files(Module module) {
        return Module.files(module.folder().resolve("target/generated-sources/protobuf"), ".java");
    }

    private static Path pom(Module module) {
        return module.folder().resolve("pom.xml");
    }
}
