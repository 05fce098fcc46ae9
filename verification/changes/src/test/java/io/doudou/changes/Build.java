package io.doudou.changes;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.changes.Change.Side;
import io.doudou.comparison.Changes;
import io.doudou.contract.Contract;
import io.doudou.generator.DoudouProcessor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/** One version of many changes, compiled in one run of the compiler. */
record Build(
        Path folder,
        List<Change> changes,
        Function<Change, Side> side,
        List<Diagnostic<? extends JavaFileObject>> diagnostics) {

    /** Compiles the old version, which has no contract file. */
    static Build before(Path folder, List<Change> changes) throws IOException {
        return compile(folder.resolve("before"), changes, Change::before, List.of()).succeeded();
    }

    /** Writes only the contract and the documents of the old version. */
    static Build described(Path folder, List<Change> changes) throws IOException {
        return compile(folder.resolve("before"), changes, Change::before, List.of("-proc:only"))
                .succeeded();
    }

    /** Compiles the new version in a project without a contract file. */
    Build afterWithoutContract() throws IOException {
        return compile(folder.resolveSibling("unchecked"), changes, Change::after, List.of())
                .succeeded();
    }

    /** Compiles the new version against this one's contract, with warnings instead of refusals. */
    Build afterWithWarnings() throws IOException {
        return compile(
                        released("warned"),
                        changes,
                        Change::after,
                        List.of("-Adoudou.contract=warn"))
                .succeeded();
    }

    /** Like {@link #afterWithWarnings}, but writes only the contract and the documents. */
    Build describedAfter() throws IOException {
        var options = List.of("-Adoudou.contract=warn", "-proc:only");
        return compile(released("warned"), changes, Change::after, options).succeeded();
    }

    /** Checks the new version against this one's contract, as a build does by default. */
    Build afterWithRefusals() throws IOException {
        return compile(released("checked"), changes, Change::after, List.of("-proc:only"));
    }

    Path classes() {
        return folder.resolve("classes");
    }

    /** The qualified name of a change's interface or table. */
    String subject(Change change) {
        return change.named("#." + change.use().subject(side.apply(change)));
    }

    /** All that the compiler says at the lines of a change. */
    List<Diagnostic<? extends JavaFileObject>> about(Change change) {
        return diagnostics.stream()
                .filter(each ->
                        each.getSource() != null
                                && Path.of(each.getSource().toUri())
                                        .getParent()
                                        .endsWith(change.id()))
                .toList();
    }

    /** Whether the compiler reports a break of the contract, as an error or a warning. */
    boolean reports(Diagnostic.Kind kind, Change change) {
        return about(change).stream()
                .anyMatch(each ->
                        each.getKind() == kind
                                && each.getMessage(Locale.ROOT).contains("--accept"));
    }

    /** The verdict on a change since an earlier build; a refusal is that of the compiler. */
    Verdict verdict(Build earlier, Change change) {
        var verdict =
                Verdict.of(
                        Changes.of(
                                earlier.contract(change),
                                contract(change),
                                LocalDate.now(ZoneOffset.UTC)));
        assertThat(
                        reports(Diagnostic.Kind.ERROR, change)
                                || reports(Diagnostic.Kind.WARNING, change))
                .as("the compiler refuses %s", change)
                .isEqualTo(verdict == Verdict.REFUSED);
        return verdict;
    }

    Contract contract(Change change) {
        try {
            return Contract.read(classes().resolve(Contract.FOLDER + subject(change)));
        } catch (IOException missing) {
            throw new UncheckedIOException(missing);
        }
    }

    private Path released(String name) throws IOException {
        var next = folder.resolveSibling(name);
        var resources = Files.createDirectories(next.resolve("src/main/resources"));
        var sections = changes.stream().flatMap(each -> contract(each).sections().stream());
        Files.writeString(resources.resolve(Contract.FILE), Contract.of(sections.toList()).text());
        return next;
    }

    private Build succeeded() {
        assertThat(diagnostics.stream().filter(each -> each.getKind() == Diagnostic.Kind.ERROR))
                .isEmpty();
        return this;
    }

    private static Build compile(
            Path folder, List<Change> changes, Function<Change, Side> side, List<String> more)
            throws IOException {
        var classes = Files.createDirectories(folder.resolve("classes"));
        var options = new ArrayList<>(more);
        options.addAll(
                List.of("-d", classes.toString(), "-Xmaxerrs", "9999", "-Xmaxwarns", "9999"));
        var compiler = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        try (var files = compiler.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            var sources = files.getJavaFileObjectsFromPaths(write(folder, changes, side));
            var task = compiler.getTask(null, files, diagnostics, options, null, sources);
            task.setProcessors(List.of(new DoudouProcessor()));
            task.call();
        }
        return new Build(folder, changes, side, diagnostics.getDiagnostics());
    }

    private static List<Path> write(Path folder, List<Change> changes, Function<Change, Side> side)
            throws IOException {
        var files = new ArrayList<Path>();
        for (var change : changes) {
            var place = Files.createDirectories(folder.resolve("src/main/java/" + change.id()));
            for (var source : change.use().sources(side.apply(change)).entrySet()) {
                var file = place.resolve(change.named(source.getKey() + ".java"));
                files.add(Files.writeString(file, change.named(source.getValue())));
            }
        }
        return files;
    }
}
