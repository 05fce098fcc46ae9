package io.doudou.cli;

import io.doudou.cli.code.SourceMerge;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.GeneratedFiles;
import io.doudou.cli.project.SourceText;
import io.doudou.cli.scaffold.ExampleLogins;
import io.doudou.cli.scaffold.NewProject;
import io.doudou.cli.scaffold.OpenApiProject;
import io.doudou.cli.scaffold.Skeleton;
import io.doudou.openapi.DocumentProblem;
import io.doudou.openapi.DocumentSources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Creates the project of an OpenAPI document, and records its files for {@code svc update}. */
record DocumentProject(CommandContext context, Path document) {

    /**
     * The sources that serve a document.
     *
     * @throws Failure when it is missing or not valid
     */
    static DocumentSources sources(Path document, String packageName) {
        FileTree.require(document);
        try {
            return OpenApiClientCommand.withOperations(
                    DocumentSources.toServe(document.toUri(), packageName));
        } catch (DocumentProblem wrong) {
            throw new Failure(String.valueOf(wrong.getMessage()), wrong);
        }
    }

    /** Where the service does something other than its document says. */
    static List<String> warnings(DocumentSources sources) {
        var warnings = new ArrayList<>(sources.omissions());
        var clamping =
                sources.files().entrySet().stream()
                        .filter(file -> file.getValue().contains("io.doudou.service.Clamped"))
                        .map(Map.Entry::getKey)
                        .toList();
        if (!clamping.isEmpty()) {
            warnings.add(
                    "integers beyond 64 bits are replaced by the nearest long in %s%s; to reject them, write format: int64 in the document, or delete @Clamped"
                            .formatted(
                                    clamping.getFirst(),
                                    clamping.size() > 1
                                            ? " and " + (clamping.size() - 1) + " more"
                                            : ""));
        }
        return warnings;
    }

    /** Writes the missing files, with example responses and tests. */
    void create(NewProject project) throws IOException {
        var root = context.resolve(project.folder()).normalize();
        var names = project.names(context.folder());
        var sources = sources(document, names.packageName());
        var name = String.valueOf(document.getFileName());
        var served = new OpenApiProject(sources, name, project.hasDatabase(), Version.number());
        OutdatedDocuments.of(root, document, List.of()).refuseOverwriting(sources.services());
        refuseChanged(root, served.contracts(names));
        var code = served.code(names);
        boolean isNew = code.stream().noneMatch(file -> differs(root, file));
        warnOfOutdated(root, served.contracts(names));
        var ownTests = tests(root);

        project.create(context.folder(), context.terminal(), context.shell(), served::files);
        warnings(sources).forEach(context.terminal()::warning);
        Http.withTests(context.in(root), new ExampleLogins(sources)).call();
        if (project.hasDatabase()) {
            context.terminal()
                    .line(
                            "The examples are in memory. For tables, write @Table records, and name"
                                    + " them in the main class.");
        }
        if (isNew) {
            var paths = new ArrayList<>(tests(root));
            paths.removeAll(ownTests);
            code.forEach(file -> paths.add(root.resolve(file.path())));
            var generated =
                    new GeneratedFiles(
                            GeneratedFiles.pathOf(document, root),
                            names.packageName(),
                            project.hasDatabase(),
                            sources.logins(),
                            List.of(),
                            texts(root, paths));
            NewProject.create(
                    root,
                    new Skeleton.File(GeneratedFiles.PATH, generated.text()),
                    context.terminal());
        }
    }

    private static void refuseChanged(Path root, Map<String, String> contracts) {
        if (GeneratedFiles.read(root)
                .filter(it -> !it.files().entrySet().containsAll(contracts.entrySet()))
                .isPresent()) {
            throw new Failure(
                    "the project in "
                            + root
                            + " was generated from another version of the document",
                    List.of("To follow this one, run there: doudou svc update --from DOCUMENT"));
        }
    }

    /** In a project of an earlier release, or one that was not made from a document. */
    private void warnOfOutdated(Path root, Map<String, String> contracts) {
        if (!Files.exists(root.resolve(GeneratedFiles.PATH))) {
            contracts.entrySet().stream()
                    .filter(it -> differs(root, new Skeleton.File(it.getKey(), it.getValue())))
                    .forEach(it ->
                            context.terminal()
                                    .warning(
                                            it.getKey()
                                                    + " is kept, though the document says"
                                                    + " something else"));
        }
    }

    private static boolean differs(Path root, Skeleton.File file) {
        var path = root.resolve(file.path());
        return Files.exists(path)
                && !SourceMerge.isSame(SourceText.read(path).text(), file.content());
    }

    private static List<Path> tests(Path root) throws IOException {
        var folder = root.resolve("src/test/java");
        return Files.isDirectory(folder) ? FileTree.files(folder) : List.of();
    }

    private static Map<String, String> texts(Path root, List<Path> files) {
        var texts = new TreeMap<String, String>();
        files.forEach(
                file -> texts.put(GeneratedFiles.pathOf(file, root), SourceText.read(file).text()));
        return texts;
    }
}
