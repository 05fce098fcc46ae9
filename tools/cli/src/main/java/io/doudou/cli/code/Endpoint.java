package io.doudou.cli.code;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.VariableTree;

import io.doudou.cli.project.Javac;
import io.doudou.cli.project.Names;
import io.doudou.cli.project.SyntaxTree;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A method of a service interface that has a verb and a path. It is read from the syntax alone,
 * because a project need not compile in the middle of an update.
 *
 * @param file the path of its interface in the project
 * @param route such as {@code GET /pets/{id}}, without the prefix of the interface
 * @param access the rule of the method, or else of its interface
 */
public record Endpoint(
        String file,
        String service,
        String name,
        String route,
        Access access,
        List<Parameter> parameters) {

    private static final Set<String> VERBS =
            Set.of("Get", "Head", "Post", "Put", "Patch", "Delete");

    private static final Set<String> PLACES = Set.of("Query", "Header", "Cookie", "Part");

    /**
     * A parameter, with the offsets of its declaration in the file.
     *
     * @param label its name, after the annotation that says where it is sent
     */
    public record Parameter(String name, String label, int start, int end) {}

    /** Those of the service interfaces among these texts, which are given by path. */
    public static List<Endpoint> in(Javac javac, Path root, Map<String, String> files) {
        var found = new ArrayList<Endpoint>();
        files.forEach((path, text) -> {
            if (path.endsWith(".java") && text.contains("interface ")) {
                found.addAll(
                        JavaParts.parse(javac, root, path, text, it -> new Reader(path, it).all()));
            }
        });
        return found;
    }

    /** The route without the names of its variables, which callers do not see. */
    public String address() {
        return route.replaceAll("\\{\\w+}", "{}");
    }

    /** Such as {@code PetService.getPet}. */
    public String method() {
        return service + "." + name;
    }

    static String nameOf(AnnotationTree annotation) {
        var name = annotation.getAnnotationType().toString();
        return Names.simpleName(name);
    }

    /** The expressions of an annotation that has one element, which may be an array. */
    static List<String> valuesOf(AnnotationTree annotation) {
        return annotation.getArguments().stream()
                .map(it -> it instanceof AssignmentTree named ? named.getExpression() : it)
                .flatMap(it ->
                        it instanceof NewArrayTree array
                                ? array.getInitializers().stream().map(Object::toString)
                                : Stream.of(it.toString()))
                .toList();
    }

    private record Reader(String path, SyntaxTree source) {

        List<Endpoint> all() {
            var found = new ArrayList<Endpoint>();
            for (var declared : source.unit().getTypeDecls()) {
                if (declared instanceof ClassTree type) {
                    for (var member : type.getMembers()) {
                        if (member instanceof MethodTree method) {
                            route(method).ifPresent(it -> found.add(endpoint(type, method, it)));
                        }
                    }
                }
            }
            return found;
        }

        private static Optional<String> route(MethodTree method) {
            return method.getModifiers().getAnnotations().stream()
                    .filter(it -> VERBS.contains(nameOf(it)))
                    .map(it ->
                            nameOf(it).toUpperCase(Locale.ROOT)
                                    + " "
                                    + String.join("", valuesOf(it)).replace("\"", ""))
                    .findFirst();
        }

        private Endpoint endpoint(ClassTree type, MethodTree method, String route) {
            return new Endpoint(
                    path,
                    type.getSimpleName().toString(),
                    method.getName().toString(),
                    route,
                    Access.of(method.getModifiers())
                            .or(() -> Access.of(type.getModifiers()))
                            .orElse(Access.UNSAID),
                    method.getParameters().stream().map(this::parameter).toList());
        }

        private Parameter parameter(VariableTree parameter) {
            var place =
                    parameter.getModifiers().getAnnotations().stream()
                            .filter(it -> PLACES.contains(nameOf(it)) && !valuesOf(it).isEmpty())
                            .map(it -> it + " ")
                            .collect(Collectors.joining());
            return new Parameter(
                    parameter.getName().toString(),
                    place + parameter.getName(),
                    source.start(parameter),
                    source.end(parameter));
        }
    }
}
