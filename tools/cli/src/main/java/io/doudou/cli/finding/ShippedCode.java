package io.doudou.cli.finding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.cli.project.FileTree;
import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.contract.StoredName;
import io.doudou.option.Settings;
import io.doudou.wiring.NamesInCode;
import io.doudou.wiring.ProgramReader;
import io.doudou.wiring.SystemProgram;
import io.doudou.wiring.UsesInCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the classes of a program show.
 *
 * @param folders those of its own classes
 * @param jobsOnOneNode the names that are constants
 */
record ShippedCode(
        List<Path> folders,
        SystemProgram program,
        List<Section> sections,
        UsesInCode uses,
        List<String> jobsOnOneNode) {

    /** A method that the program serves. */
    record Method(Section service, Block block, boolean isPublic) {

        String name() {
            return service.simpleName() + "." + block.name();
        }

        /** As the contract has it; empty without an annotation. */
        String access() {
            return block.get(Attribute.ACCESS);
        }
    }

    static ShippedCode read(List<Path> folders) throws IOException {
        var sections = new ArrayList<Section>();
        var uses = new UsesInCode();
        var names = new NamesInCode();
        for (var folder : folders) {
            sections.addAll(Contract.compiled(folder).sections());
            uses.read(folder);
            names.read(folder);
        }
        var jobs = names.names().stream().filter(it -> it.kind() == StoredName.Kind.JOB);
        return new ShippedCode(
                folders,
                ProgramReader.read("", folders, Settings.none()),
                sections,
                uses,
                jobs.map(StoredName::name).toList());
    }

    Stream<Method> methods() {
        return sections.stream()
                .filter(it -> it.kind() == Section.Kind.SERVICE)
                .filter(it -> program.services().contains(it.name()))
                .flatMap(service -> service.operations().stream().map(it -> method(service, it)));
    }

    private Method method(Section service, Block block) {
        var name = service.simpleName() + "." + block.name();
        return new Method(
                service, block, program.routes().stream().anyMatch(it -> it.method().equals(name)));
    }

    /** The methods that have no access rule. None is known if the code adds a default one. */
    Stream<Method> methodsWithoutRule() {
        return uses.calls("http.Routes.allowing")
                ? Stream.empty()
                : methods().filter(it -> it.access().isEmpty());
    }

    /** Whether the program has filters of its own, which may refuse callers. */
    boolean hasFilters() {
        return uses.calls("app.Application.filter") || uses.calls("http.Routes.filtered");
    }

    /** Whether no code can tell the callers of a method apart. */
    boolean ignoresCaller(Method method) {
        var asks = uses.calls("call.Caller.current") || uses.calls("call.CallScope.caller");
        return !hasFilters() && (!asks || isUncheckedCrud(method.service()));
    }

    /** The class of {@code svc crud} calls only its DAO, until the user adds a check. */
    private boolean isUncheckedCrud(Section service) {
        var type = service.simpleName().replaceFirst("(Table)?Service$", "");
        var methods = service.operations().stream().map(Block::name).toList();
        return methods.containsAll(List.of("add" + type, "change" + type, "delete" + type))
                && filesNamed(service.javaName().replace('.', '/') + "Impl.class")
                        .map(file -> new String(FileTree.read(file), ISO_8859_1))
                        .anyMatch(it -> it.contains("SHOWN") && !it.contains("io/doudou/call/"));
    }

    boolean hasResource(String name) {
        return filesNamed(name).findAny().isPresent();
    }

    private Stream<Path> filesNamed(String name) {
        return folders.stream().map(it -> it.resolve(name)).filter(Files::isRegularFile);
    }

    /** Whether the events of a topic have a {@code @Key}. */
    boolean hasKey(String topic) {
        return sections.stream()
                .filter(it -> it.kind() == Section.Kind.TOPICS)
                .flatMap(it -> it.operations().stream())
                .filter(it -> it.name().replaceFirst(";kind=.*", "").equals(topic))
                .anyMatch(it -> it.has(Attribute.KEY));
    }
}
