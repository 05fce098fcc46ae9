package io.doudou.cli.change;

import io.doudou.cli.project.ModuleContract;
import io.doudou.cli.project.Project;
import io.doudou.cli.project.Service;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.wiring.NamesInCode;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * The program that is to be deployed. An interface on its class path may be its own or another's;
 * its references to the generated classes tell which.
 *
 * @param sections all that it was built with
 * @param references the names of the members that its classes use, by class
 * @param names those of its queues and jobs
 * @param accepted the breaks that its contract files list as accepted
 */
public record Candidate(
        String mainClass,
        List<Section> sections,
        Map<String, Set<String>> references,
        NamesInCode names,
        List<String> accepted) {

    /** Stands in place of a class for the string constants. */
    private static final String STRINGS = "";

    /** Reads the classes of a program, and those of its libraries that have a contract. */
    public static Candidate of(Service service) throws IOException {
        var sections = new LinkedHashMap<String, Section>();
        var references = new HashMap<String, Set<String>>();
        var own = service.ownClasses();
        for (var entry : Stream.concat(own.stream(), service.jars().stream()).toList()) {
            if (Files.isDirectory(entry)
                    && (own.contains(entry) || Files.exists(entry.resolve(Contract.FOLDER)))) {
                read(entry, sections, references);
            } else if (isJarWithContract(entry)) {
                try (var jar = FileSystems.newFileSystem(entry)) {
                    read(jar.getPath("/"), sections, references);
                }
            }
        }
        var names = new NamesInCode();
        for (var classes : own) {
            names.read(classes);
        }
        return new Candidate(
                service.mainClass(),
                List.copyOf(sections.values()),
                references,
                names,
                accepted(service.project()));
    }

    static List<String> accepted(Project project) {
        return project.modules().stream()
                .flatMap(it -> ModuleContract.released(it.folder()).accepted().stream())
                .toList();
    }

    private static boolean isJarWithContract(Path file) throws IOException {
        if (!file.toString().endsWith(".jar")) {
            return false;
        }
        try (var jar = new ZipFile(file.toFile())) {
            return jar.stream().anyMatch(entry -> entry.getName().startsWith(Contract.FOLDER));
        }
    }

    private static void read(
            Path root, Map<String, Section> sections, Map<String, Set<String>> references)
            throws IOException {
        Contract.compiled(root)
                .sections()
                .forEach(it -> sections.putIfAbsent(it.kind() + it.javaName(), it));
        var generated = new HashSet<String>();
        for (var section : sections.values()) {
            Stream.of("Routes", "Client", "Topics", "Shapes", "Json")
                    .forEach(suffix -> generated.add(generated(section, suffix)));
        }
        try (var files = Files.walk(root)) {
            for (var file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
                var outer =
                        root.relativize(file)
                                .toString()
                                .split("[$.]", 2)[0]
                                .replaceAll("[/\\\\]", ".");
                if (!generated.contains(outer)) {
                    addReferences(file, references);
                }
            }
        }
    }

    private static void addReferences(Path file, Map<String, Set<String>> references)
            throws IOException {
        for (var entry : ClassFile.of().parse(file).constantPool()) {
            if (entry instanceof MemberRefEntry member) {
                var owner = member.owner().asInternalName().replace('/', '.');
                references
                        .computeIfAbsent(owner, _ -> new HashSet<>())
                        .add(member.name().stringValue());
            } else if (entry instanceof StringEntry text) {
                references.computeIfAbsent(STRINGS, _ -> new HashSet<>()).add(text.stringValue());
            }
        }
    }

    /** The generated classes of a nested interface are not nested. */
    private static String generated(Section section, String suffix) {
        return section.javaName().replaceAll("[^.]*\\$", "") + suffix;
    }

    List<Section> served() {
        return servicesUsing("Routes");
    }

    /** The services that it has a client of. */
    List<Section> clients() {
        return servicesUsing("Client");
    }

    /** Whether its code calls this method. */
    boolean calls(Section service, String method) {
        return used(service.javaName()).contains(method)
                || used(generated(service, "Client")).contains(method);
    }

    /** The interfaces of its receivers, each with only the topics that it receives. */
    List<Section> subscribed() {
        return topicUses().map(TopicUse::subscribed).flatMap(Optional::stream).toList();
    }

    List<Section> published() {
        return topicUses().filter(TopicUse::publishes).map(TopicUse::section).toList();
    }

    private Stream<TopicUse> topicUses() {
        return Sections.ofKind(sections, Section.Kind.TOPICS).stream()
                .map(it -> new TopicUse(it, used(generated(it, "Topics"))));
    }

    /** Whether this text is a constant of its code. */
    boolean mentions(String text) {
        return used(STRINGS).contains(text);
    }

    /** Whether its code names a declared topic itself, as it does to use the broker directly. */
    boolean usesDirectly(String topic) {
        return mentions(topic) && Sections.topics(sections).contains(topic);
    }

    private List<Section> servicesUsing(String suffix) {
        return Sections.ofKind(sections, Section.Kind.SERVICE).stream()
                .filter(it -> !used(generated(it, suffix)).isEmpty())
                .toList();
    }

    private Set<String> used(String type) {
        return references.getOrDefault(type, Set.of());
    }

    /**
     * Whether it takes the place of a running program. Many programs may have a class of one name.
     */
    boolean replaces(RunningProgram program) {
        return (served().isEmpty() || program.served().isEmpty())
                ? program.hasMain()
                : !Sections.matching(program.served(), served()).isEmpty();
    }
}
