package io.doudou.cli.code;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.Trees;

import io.doudou.cli.example.BoxedTypes;
import io.doudou.cli.example.ExampleTests;
import io.doudou.cli.example.MethodText;
import io.doudou.cli.example.MethodText.Body;
import io.doudou.cli.example.ResponseExamples;
import io.doudou.cli.example.StoreText;
import io.doudou.cli.example.StoredResource;
import io.doudou.cli.example.TypeNames;
import io.doudou.cli.project.Compilation;
import io.doudou.cli.project.Javac.Analysis;
import io.doudou.cli.project.Message;
import io.doudou.cli.project.SyntaxTree;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/**
 * Finds the service interfaces of a project and their implementations, and plans the methods to
 * add. Changes no file; the caller carries out the {@link Plan}.
 */
public final class ServiceCode {

    private static final String SERVICE = "io.doudou.service.Service";
    private static final String REMOTE = "io.doudou.service.Remote";
    private static final String TOPIC = "io.doudou.service.Topic";

    /**
     * Compiler errors of an outdated implementation, which do not stop the command: a method is
     * missing, is no longer in the interface, or has another return type.
     */
    private static final Set<String> OUTDATED_ERRORS =
            Set.of(
                    "compiler.err.does.not.override.abstract",
                    "compiler.err.method.does.not.override.superclass",
                    "compiler.err.override.incompatible.ret");

    private final Trees trees;
    private final Elements elements;
    private final Types types;
    private final List<DeclaredClass> classes;
    private final Body body;
    private final Compilation compilation;

    private ServiceCode(Analysis analysis, Compilation compilation, Body body) {
        this.compilation = compilation;
        this.trees = Trees.instance(analysis.task());
        this.elements = analysis.task().getElements();
        this.types = analysis.task().getTypes();
        this.classes = DeclaredClass.all(analysis);
        this.body = body;
    }

    /**
     * The planned changes.
     *
     * @param problems errors that forbid any change; only {@code services} is also filled then
     * @param services qualified names of the service interfaces, with the files that declare them
     * @param unimplemented those of them that no class implements
     * @param additions new contents of files
     * @param notices what the user has to change by hand
     */
    public record Plan(
            List<Message> problems,
            Map<String, Path> services,
            Set<String> unimplemented,
            List<Addition> additions,
            List<Notice> notices) {}

    /**
     * New methods of one class.
     *
     * @param methods their names
     * @param line of the first of them
     * @param content the whole file with them
     */
    public record Addition(Path file, List<String> methods, long line, String content) {}

    /** Plans methods that return examples, or that throw a fault with status 501. */
    public static Plan plan(Analysis analysis, Compilation compilation, boolean stubs) {
        return new ServiceCode(analysis, compilation, stubs ? Body.STUB : Body.EXAMPLE).plan();
    }

    /** Plans stubs, whatever errors the implementations have. */
    public static Plan planStubs(Analysis analysis, Compilation compilation) {
        var code = new ServiceCode(analysis, compilation, Body.STUB);
        return code.planAdditions(
                files(code.classes, ServiceCode::isService), code.implementations());
    }

    /** Qualified names of the topic interfaces, with the files that declare them. */
    public static Map<String, Path> topics(Analysis analysis) {
        return files(DeclaredClass.all(analysis), ServiceCode::isTopicInterface);
    }

    private static Map<String, Path> files(List<DeclaredClass> all, Predicate<TypeElement> wanted) {
        var files = new LinkedHashMap<String, Path>();
        all.stream()
                .filter(it -> wanted.test(it.type()))
                .forEach(it -> files.put(it.name(), it.file()));
        return files;
    }

    private static boolean isTopicInterface(TypeElement type) {
        return type.getKind() == ElementKind.INTERFACE
                && type.getEnclosedElements().stream().anyMatch(it -> hasAnnotation(it, TOPIC));
    }

    private Plan plan() {
        var services = files(classes, ServiceCode::isService);
        var problems = problems(services);
        if (!problems.isEmpty()) {
            return new Plan(problems, services, Set.of(), List.of(), List.of());
        }
        return planAdditions(services, implementations());
    }

    /** {@code @Remote} services have only a client, and need no implementation. */
    private static boolean isService(TypeElement type) {
        return type.getKind() == ElementKind.INTERFACE
                && hasAnnotation(type, SERVICE)
                && !hasAnnotation(type, REMOTE);
    }

    private static boolean hasAnnotation(Element element, String annotation) {
        return element.getAnnotationMirrors().stream()
                .map(it -> (TypeElement) it.getAnnotationType().asElement())
                .anyMatch(it -> it.getQualifiedName().contentEquals(annotation));
    }

    private static boolean isConcrete(TypeElement type) {
        return type.getKind().isClass()
                && type.getSimpleName().length() > 0
                && !type.getModifiers().contains(Modifier.ABSTRACT);
    }

    /**
     * Errors that forbid any change: those in the source folders of the interfaces, and syntax
     * errors anywhere.
     */
    private List<Message> problems(Map<String, Path> services) {
        var folders = new TreeSet<Path>();
        services.values().forEach(file -> folders.add(sourceFolder(file)));
        return compilation.errors().stream()
                .filter(it -> !OUTDATED_ERRORS.contains(it.code()))
                .filter(it ->
                        services.isEmpty()
                                || it.file().isEmpty()
                                || folders.stream().anyMatch(it.file().get()::startsWith))
                .toList();
    }

    /** The source folder of the module, which is above the folders of the package. */
    private static Path sourceFolder(Path file) {
        var folder = file;
        while (folder.getParent() != null
                && !folder.endsWith(Path.of("src", "main", "java"))
                && !folder.endsWith("generated-sources")) {
            folder = folder.getParent();
        }
        return folder;
    }

    /** A class that implements a service interface. */
    private record Implementation(DeclaredClass contract, DeclaredClass declared) {}

    private List<Implementation> implementations() {
        var contracts = classes.stream().filter(it -> isService(it.type())).toList();
        var found = new ArrayList<Implementation>();
        for (var each : classes) {
            for (var contract : contracts) {
                var service = types.erasure(contract.type().asType());
                if (isConcrete(each.type()) && types.isSubtype(each.type().asType(), service)) {
                    found.add(new Implementation(contract, each));
                }
            }
        }
        return found;
    }

    private Plan planAdditions(Map<String, Path> services, List<Implementation> implementations) {
        var unimplemented = new TreeSet<>(services.keySet());
        var notices = new ArrayList<Notice>();
        var byFile = new LinkedHashMap<CompilationUnitTree, FileChange>();
        for (var implementation : implementations) {
            var contract = implementation.contract();
            var declared = implementation.declared();
            unimplemented.remove(contract.name());
            var differences =
                    InterfaceDifferences.between(contract.type(), declared.type(), elements, types);
            differences.outdated().forEach(it -> notices.add(notice(declared, it)));
            if (!differences.missing().isEmpty()) {
                byFile.computeIfAbsent(declared.unit(), _ -> new FileChange(declared))
                        .add(declared, contract.type(), differences);
            }
        }
        var additions = byFile.values().stream().flatMap(it -> it.additions().stream()).toList();
        return new Plan(List.of(), services, unimplemented, additions, notices);
    }

    private Notice notice(DeclaredClass implementation, InterfaceDifferences.Outdated outdated) {
        var tree = trees.getTree(outdated.method());
        var position = implementation.source().start(tree);
        var line = lineOfName(implementation, position, outdated.method());
        return new Notice(implementation.file(), line, outdated.reason());
    }

    /** The line with the name of a method, below its comments and annotations. */
    private static long lineOfName(DeclaredClass owner, int start, Element method) {
        var name = owner.fileText().indexOf(method.getSimpleName() + "(", start);
        return owner.unit().getLineMap().getLineNumber(name < 0 ? start : name);
    }

    /** All insertions into one file, which may have several classes. */
    private final class FileChange {
        private final SyntaxTree source;
        private final Path file;
        private final String text;
        private final List<Insertion> insertions = new ArrayList<>();
        private final Set<String> imports = new TreeSet<>();
        private final List<Added> added = new ArrayList<>();

        private record Added(List<String> methods, Insertion insertion) {}

        FileChange(DeclaredClass first) {
            this.source = first.source();
            this.file = first.file();
            this.text = first.fileText();
        }

        void add(
                DeclaredClass implementation,
                TypeElement contract,
                InterfaceDifferences differences) {
            var names = new TypeNames(elements, source.unit(), implementation.type());
            var classText = classText(implementation.tree());
            var examples = new ResponseExamples(contract, compilation, new BoxedTypes(types));
            var resources = resources(implementation.type(), differences);
            var stores = new StoreText(types, names, resources, examples);
            var writer = new MethodText(types, names, body, stores, examples);
            var owner = (DeclaredType) implementation.type().asType();
            var methods =
                    differences.missing().stream()
                            .map(it -> writer.of(it, owner, classText.indent(), classText.step()))
                            .toList();
            var fields = stores.fields(classText.indent(), classText.step());
            var insertion =
                    classText.adding(Stream.concat(fields.stream(), methods.stream()).toList());
            insertions.add(insertion);
            imports.addAll(names.newImports());
            var methodNames =
                    differences.missing().stream().map(it -> it.getSimpleName().toString());
            added.add(new Added(methodNames.toList(), insertion));
        }

        /** Only an empty class gets stores; others already have their own code. */
        private List<StoredResource> resources(TypeElement type, InterfaceDifferences differences) {
            return body == Body.EXAMPLE && ExampleTests.isEmpty(type)
                    ? StoredResource.of(differences.missing(), new BoxedTypes(types))
                    : List.of();
        }

        private ClassText classText(ClassTree tree) {
            var members =
                    tree.getMembers().stream()
                            .map(source::start)
                            .filter(it -> it > source.start(tree))
                            .toList();
            return new ClassText(text, source.start(tree), source.end(tree), members);
        }

        List<Addition> additions() {
            insertions.addAll(new ImportText(source, text).adding(imports));
            var content = Insertion.applied(text, insertions);
            return added.stream().map(it -> addition(it, content)).toList();
        }

        private Addition addition(Added it, String content) {
            return new Addition(file, it.methods(), lineOf(it.insertion()), content);
        }

        /** The line of the first added method, including other insertions above it. */
        private long lineOf(Insertion insertion) {
            var above = text.substring(0, insertion.offset());
            var gap = insertion.text().length() - insertion.text().stripLeading().length();
            return 1
                    + lines(above)
                    + lines(insertion.text().substring(0, gap))
                    + insertions.stream()
                            .filter(it -> it.offset() < insertion.offset())
                            .mapToLong(it -> lines(it.text()))
                            .sum();
        }

        private static long lines(String text) {
            return text.chars().filter(it -> it == '\n').count();
        }
    }
}
