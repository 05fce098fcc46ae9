package io.doudou.cli;

import io.doudou.cli.code.ServiceCode;
import io.doudou.cli.project.Failure;
import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Module;
import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.ProtoSources;
import io.doudou.contract.Contract;
import io.doudou.generator.ProtoFiles;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * The command {@code doudou svc proto}: writes a {@code .proto} file for each service and topic
 * interface, with a file of its field numbers. Writes nothing if a change is incompatible with the
 * recorded fields.
 */
@Command(
        name = "proto",
        header = "Write a .proto file of each interface, for callers in other languages.",
        description = {
            "",
            "It is in src/main/resources, in the package of the interface, beside a lock file",
            "with the number of each field. Check in both: the compiler reads the numbers from",
            "there, so components can be added, moved and removed without changing them.",
            "Types that several interfaces of a package share are in messages.proto.",
            "Changing the type of a component is an error, because callers with the old file",
            "would read wrong values. From the first release on, the numbers are in",
            "doudou.contract, which this command then updates too.",
            "",
            "  doudou svc proto",
            "  protoc -I src/main/resources --go_out=. shop/UserService.proto",
            ""
        })
final class Proto implements Callable<Integer> {

    private final CommandContext context;

    Proto(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        var project = Project.containing(context.folder());
        var code = new ProjectCode(context, project);
        boolean hasContract =
                project.modules().stream()
                        .anyMatch(it -> !ModuleContract.released(it.folder()).isEmpty());
        if (project.modules().stream()
                .anyMatch(it -> ModuleContract.released(it.folder()).isHttpOnly())) {
            context.terminal()
                    .warning(
                            "before callers use gRPC, delete the line 'protocols http' from "
                                    + Contract.FILE
                                    + ", so that it protects them");
        }
        if (hasContract) {
            // The numbers of new fields must be recorded before another program gets them.
            ProjectContracts.compile(context).update(List.of());
        }
        try (var javac = new Javac()) {
            var files =
                    code.analyze(
                            javac,
                            code.sources(),
                            (analysis, compilation) -> {
                                var plan = ServiceCode.plan(analysis, compilation, false);
                                code.check(plan);
                                var interfaces = new LinkedHashMap<>(plan.services());
                                interfaces.putAll(ServiceCode.topics(analysis));
                                return files(project, analysis, handwritten(project, interfaces));
                            });
            if (!hasContract) {
                warnOfLosses(files);
            }
            for (var file : files.entrySet()) {
                var content = file.getValue().getBytes(StandardCharsets.UTF_8);
                ProjectCode.write(project, context.terminal(), file.getKey(), content);
            }
        }
        return 0;
    }

    /** An interface that was generated from a {@code .proto} file has that file already. */
    private static Map<String, Path> handwritten(Project project, Map<String, Path> interfaces) {
        var written = new ProtoSources(project).handwritten(interfaces);
        if (written.isEmpty()) {
            throw new Failure(
                    "all interfaces come from .proto files, so there is none to write; give callers"
                            + " the files in src/main/protobuf");
        }
        return written;
    }

    /** Without a contract, only the last files tell what callers have. */
    private void warnOfLosses(Map<Path, String> files) {
        var protos =
                files.keySet().stream()
                        .filter(file -> file.toString().endsWith(ProtoFiles.SUFFIX))
                        .toList();
        var lost = ProtoMembers.of(protos.stream().flatMap(file -> text(file).stream()));
        lost.removeAll(ProtoMembers.of(protos.stream().map(files::get)));
        for (var member : lost) {
            context.terminal()
                    .warning(
                            "%s is gone, and callers with the old file still use it; after \"doudou svc contract\", the compiler checks such changes"
                                    .formatted(member));
        }
    }

    /** The resource folder of a package. */
    private record Place(Module module, Path folder) {

        Path file(String name) {
            return folder.resolve(name);
        }
    }

    private static Map<Path, String> files(
            Project project, Analysis analysis, Map<String, Path> interfaces) {
        var files = new LinkedHashMap<Path, String>();
        var elements = analysis.task().getElements();
        for (var group : places(project, interfaces).entrySet()) {
            var place = group.getKey();
            var types = group.getValue().stream().map(elements::getTypeElement).toList();
            var options = project.generatorOptions(place.module());
            var protoFiles =
                    ProtoFiles.of(
                            elements,
                            types,
                            options,
                            ModuleContract.released(place.module().folder()),
                            lock -> text(place.file(lock)));
            check(project, interfaces, protoFiles.problems());
            new TreeMap<>(protoFiles.texts())
                    .forEach((name, text) -> files.put(place.file(name), text));
        }
        return files;
    }

    /** Groups interfaces by the resource folder of their package. */
    private static Map<Place, List<String>> places(Project project, Map<String, Path> interfaces) {
        var places = new LinkedHashMap<Place, List<String>>();
        interfaces.forEach((name, source) -> {
            var module = project.moduleOf(source).orElseThrow();
            var end = name.lastIndexOf('.') + 1;
            var folder = module.resources().resolve(name.substring(0, end).replace('.', '/'));
            var place = new Place(module, folder);
            places.computeIfAbsent(place, _ -> new ArrayList<>()).add(name);
        });
        return places;
    }

    private static Optional<String> text(Path lock) {
        try {
            return Files.exists(lock) ? Optional.of(Files.readString(lock)) : Optional.empty();
        } catch (IOException broken) {
            throw new Failure("cannot read " + lock + ": " + broken.getMessage(), broken);
        }
    }

    private static void check(
            Project project, Map<String, Path> interfaces, Map<String, List<String>> problems) {
        var messages = new ArrayList<String>();
        for (var each : interfaces.entrySet()) {
            for (var problem : problems.getOrDefault(each.getKey(), List.of())) {
                messages.add(project.relativePath(each.getValue()) + ": " + problem);
            }
        }
        if (!messages.isEmpty()) {
            throw new Failure("the interface has errors, so no file was changed", messages);
        }
    }
}
