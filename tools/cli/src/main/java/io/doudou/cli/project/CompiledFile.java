package io.doudou.cli.project;

import io.doudou.release.StricterRule;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The compilation of a single-file program, with advice on missing parts.
 *
 * @param file with the text that was compiled
 */
public record CompiledFile(JavaFile file, Compilation compilation) {

    private static final String ROUTES = "Routes.class";

    private static final Pattern MISSING =
            Pattern.compile("symbol: +(?:variable|class) (\\w+)(Routes|Client|Topics)\\b");

    private static final String EXAMPLE =
            """
            Begin with an interface that says what the service does:
                @io.doudou.service.Service
                interface Greetings {
                    String getGreeting(String name);
                }
            """;

    public static CompiledFile of(JavaFile file, List<Path> libraries, Javac javac) {
        var sources = List.of(file.source());
        var options = new ArrayList<>(List.of("-Xlint:none", ModuleContract.OPTION + "off"));
        file.defaults().ifPresent(it -> options.add("-A" + StricterRule.PROPERTY + "=" + it));
        return new CompiledFile(file, javac.compile(sources, libraries, List.of(), options));
    }

    /**
     * Checks that the program can start, and returns its main class.
     *
     * @param folder the folder that paths in errors are relative to
     * @throws Failure if it does not compile or has no main method
     */
    public String check(Path folder) {
        if (!compilation.succeeded()) {
            throw new Failure("it does not compile", errors(folder));
        }
        return mainClass();
    }

    /** Formats the errors with paths relative to a folder, each with a fix if one is known. */
    public List<String> errors(Path folder) {
        var errors = new ArrayList<String>();
        for (var error : compilation.errors()) {
            errors.add(error.format(folder));
            advice(error).ifPresent(errors::add);
        }
        return errors;
    }

    private static Optional<String> advice(Message error) {
        var missing = MISSING.matcher(error.text());
        if (missing.find()) {
            return Optional.of(
                    "%s%s is written for an interface %1$s with @Service: add what is missing"
                            .formatted(missing.group(1), missing.group(2)));
        }
        return error.text().startsWith("a service must be a top-level type")
                ? Optional.of("Write main into a class: without one, Java puts all types into one")
                : Optional.empty();
    }

    /**
     * The class to start: the one that has the name of the file, or else the first with a main.
     *
     * @throws Failure when no class has a main method, saying what to add
     */
    public String mainClass() {
        return models().stream()
                .filter(type -> type.methods().stream().anyMatch(CompiledFile::isMain))
                .map(CompiledFile::name)
                .min(Comparator.comparing(name -> !name.equals(file.name())))
                .orElseThrow(this::withoutMain);
    }

    /** The classes that the user has written. */
    private List<ClassModel> models() {
        return compilation.classes().entrySet().stream()
                .filter(entry -> entry.getKey().endsWith(".class"))
                .filter(entry -> !isGenerated(entry.getKey()))
                .map(entry -> ClassFile.of().parse(entry.getValue()))
                .toList();
    }

    private boolean isGenerated(String path) {
        return compilation.sources().containsKey(path.replaceFirst("\\.class$", ".java"));
    }

    private static String name(ClassModel type) {
        return type.thisClass().asInternalName().replace('/', '.');
    }

    private static boolean isMain(MethodModel method) {
        var parameters =
                method.methodTypeSymbol().parameterList().stream()
                        .map(ClassDesc::displayName)
                        .toList();
        return method.methodName().equalsString("main")
                && !method.flags().has(AccessFlag.PRIVATE)
                && !method.flags().has(AccessFlag.ABSTRACT)
                && (parameters.isEmpty() || parameters.equals(List.of("String[]")));
    }

    private Failure withoutMain() {
        return new Failure(
                file.path().getFileName() + " has no main method to start",
                service().map(this::mainMethodHint).orElse(EXAMPLE).lines().toList());
    }

    /** The interface for which the generator has written routes. */
    private Optional<String> service() {
        return compilation.classes().keySet().stream()
                .filter(path -> path.endsWith(ROUTES))
                .map(path -> path.substring(0, path.length() - ROUTES.length()))
                .findFirst();
    }

    private String mainMethodHint(String service) {
        var simple = service.substring(service.lastIndexOf('/') + 1);
        var place =
                models().stream()
                        .filter(type -> !type.flags().has(AccessFlag.INTERFACE))
                        .filter(type -> implementsType(type, service))
                        .findFirst()
                        .map(type -> "Add this to the class " + name(type) + ":")
                        .orElse("Add a class that implements " + simple + ", with this method:");
        return """
        %s
            void main(String[] args) {
                io.doudou.app.Application.from(args).serve(%sRoutes.of(this)).run();
            }
        """
                .formatted(place, simple);
    }

    private static boolean implementsType(ClassModel type, String name) {
        return type.interfaces().stream().anyMatch(it -> it.asInternalName().equals(name));
    }

    /** Writes the classes into a folder. */
    public void write(Path folder) throws IOException {
        for (var output : compilation.classes().entrySet()) {
            FileTree.write(folder.resolve(output.getKey()), output.getValue());
        }
    }
}
