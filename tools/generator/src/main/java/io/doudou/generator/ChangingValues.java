package io.doudou.generator;

import static io.doudou.generator.CallScanner.classOf;
import static io.doudou.generator.CallScanner.has;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/**
 * Follows a value back to the calls that give another result each time: random numbers, clocks and
 * the keys that a database generates. It stops where it cannot know, so it finds too little rather
 * than too much. Single-use.
 *
 * <p>A part names the components that are taken from a value: {@code order.buyer().id()} is the
 * part {@code [buyer, id]} of {@code order}. So the total of an order does not change with its id.
 */
final class ChangingValues {

    private static final int PART_DEPTH_MAX = 4;

    private static final Pattern CHANGES =
            Pattern.compile(
                    "java\\.(util\\.UUID\\.randomUUID|time\\.\\w+\\.now"
                        + "|time\\.(Clock|InstantSource)\\.(instant|millis)"
                        + "|lang\\.(System\\.(currentTimeMillis|nanoTime)|Math\\.random)"
                        + "|[\\w.]*Random\\w*\\.next\\w*"
                        + "|util\\.concurrent\\.atomic\\.\\w+\\.(incrementAndGet|getAndIncrement))");

    private static final Pattern INSERTS =
            Pattern.compile("io\\.doudou\\.data\\.Dao\\.insert(All|IfAbsent)?");

    /** These calculate their result from their receiver and arguments. */
    private static final Pattern CALCULATES =
            Pattern.compile("java\\.(lang|time|math|text|util\\.(UUID|HexFormat|Base64))\\..*");

    /** These return their receiver, their arguments or a function's result, perhaps in a holder. */
    private static final Pattern PASSES =
            Pattern.compile(
                    "java\\.util\\.[\\w.]+\\.(get(First|Last)?|orElse\\w*|of\\w*|copyOf|asList|stream"
                        + "|toList|findFirst|requireNonNull\\w*)"
                        + "|io\\.doudou\\.(data\\.Database\\.transaction|call\\.\\w+\\.call)");

    private static final Pattern SELECTS =
            Pattern.compile("java\\.util\\.[\\w.]+\\.(filter|sorted|distinct|limit)");

    private static final Pattern MAPS = Pattern.compile("java\\.util\\.[\\w.]+\\.map\\w*");

    private final FlowScanner scanner;
    private final Set<List<Object>> seen = new HashSet<>();
    private final List<TreePath> sources = new ArrayList<>();

    private ChangingValues(FlowScanner scanner) {
        this.scanner = scanner;
    }

    /** The calls that make the arguments of this call change. */
    static List<TreePath> inArgumentsOf(TreePath call, FlowScanner scanner) {
        var search = new ChangingValues(scanner);
        search.follow(Paths.argumentsOf(call), List.of());
        return search.sources;
    }

    private void follow(List<TreePath> values, List<String> part) {
        values.forEach(it -> follow(it, part));
    }

    private void follow(TreePath value, List<String> part) {
        var type = scanner.trees.getTypeMirror(value);
        if (type == null
                || type.getKind() == TypeKind.BOOLEAN
                || part.size() > PART_DEPTH_MAX
                || !seen.add(List.of(value.getLeaf(), part))) {
            return;
        }
        var element = scanner.trees.getElement(value);
        switch (value.getLeaf()) {
            case ParenthesizedTree _, TypeCastTree _, UnaryTree _ ->
                    follow(Paths.childrenOf(value), part);
            case BinaryTree _ -> follow(Paths.childrenOf(value), List.of());
            case ConditionalExpressionTree _ -> follow(Paths.childrenOf(value), part);
            case IdentifierTree _
                    when element instanceof VariableElement && !element.getKind().isField() ->
                    follow(scanner.assignments().valuesOf(element), part);
            case LambdaExpressionTree it -> follow(scanner.assignments().resultsOf(it), part);
            case NewClassTree _ when element instanceof ExecutableElement constructor ->
                    followByName(value, constructor, part);
            case MethodInvocationTree _ when element instanceof ExecutableElement method ->
                    followCall(value, method, part);
            default -> {}
        }
    }

    private void followCall(TreePath call, ExecutableElement method, List<String> part) {
        var name = scanner.nameOf(call);
        var receiver = Paths.receiverOf(call).stream().toList();
        var inputs = Stream.concat(receiver.stream(), Paths.argumentsOf(call).stream()).toList();
        var results = scanner.assignments().valuesOf(method);
        if (CHANGES.matcher(name).matches()) {
            sources.add(call);
        } else if (INSERTS.matcher(name).matches()) {
            followInsert(call, part);
        } else if (isAccessor(method)) {
            follow(receiver, within(method, part));
        } else if (CALCULATES.matcher(name).matches()) {
            follow(inputs, List.of());
        } else if (PASSES.matcher(name).matches()) {
            // The index or key of get only chooses a value.
            follow(name.endsWith(".get") ? receiver : inputs, part);
        } else if (SELECTS.matcher(name).matches()) {
            follow(receiver, part);
        } else if (MAPS.matcher(name).matches()) {
            followMapped(receiver, Paths.argumentsOf(call), part);
        } else if (classOf(method).getKind() == ElementKind.RECORD) {
            followConversion(call, method, part);
        } else if (isOfBuilder(method)) {
            follow(receiver, part);
            if (part.isEmpty() || method.getSimpleName().contentEquals(part.getFirst())) {
                follow(Paths.argumentsOf(call), below(part));
            }
        } else {
            follow(results, part);
        }
    }

    private void followInsert(TreePath call, List<String> part) {
        boolean isFilled =
                Paths.receiverOf(call).flatMap(it -> Tables.recordOf(it, scanner)).stream()
                        .flatMap(it -> ElementFilter.fieldsIn(it.getEnclosedElements()).stream())
                        .filter(it -> part.isEmpty() || isNamed(it, part))
                        .anyMatch(ChangingValues::isFilledByInsert);
        if (isFilled) {
            sources.add(call);
        } else {
            follow(Paths.argumentsOf(call), part);
        }
    }

    private static boolean isFilledByInsert(Element field) {
        return has(field, "jakarta.persistence.GeneratedValue")
                || has(field, "io.doudou.data.CreatedAt")
                || has(field, "io.doudou.data.ChangedAt");
    }

    private void followMapped(List<TreePath> input, List<TreePath> functions, List<String> part) {
        for (var function : functions) {
            if (function.getLeaf() instanceof MemberReferenceTree
                    && scanner.trees.getElement(function) instanceof ExecutableElement method
                    && isAccessor(method)) {
                follow(input, within(method, part));
            } else {
                follow(function, part);
            }
        }
    }

    /** A record's factory, {@code with…} or {@code to…} is taken to keep the names of values. */
    private void followConversion(TreePath call, ExecutableElement method, List<String> part) {
        var name = method.getSimpleName().toString();
        if (method.getModifiers().contains(Modifier.STATIC)) {
            if (method.getReturnType() instanceof DeclaredType result
                    && result.asElement().equals(classOf(method))) {
                followByName(call, method, part);
            }
        } else if (name.matches("(to|as)[A-Z].*")) {
            follow(Paths.receiverOf(call).stream().toList(), part);
        } else if (name.startsWith("with")) {
            followByName(call, method, part);
        }
    }

    /** Follows the arguments that become this part of a new value. */
    private void followByName(TreePath call, ExecutableElement method, List<String> part) {
        var arguments = Paths.argumentsOf(call);
        var owner = classOf(method);
        if (owner.getKind() != ElementKind.RECORD && !owner.toString().startsWith("java.")) {
            return;
        }
        for (int i = 0; i < arguments.size(); i++) {
            var parameters = method.getParameters();
            if (part.isEmpty() || (i < parameters.size() && isNamed(parameters.get(i), part))) {
                follow(arguments.get(i), below(part));
            }
        }
    }

    private static boolean isAccessor(ExecutableElement method) {
        return classOf(method) instanceof TypeElement type
                && method.getParameters().isEmpty()
                && type.getRecordComponents().stream()
                        .anyMatch(it -> it.getSimpleName().equals(method.getSimpleName()));
    }

    private static boolean isOfBuilder(ExecutableElement method) {
        return classOf(method).getSimpleName().toString().endsWith("Builder");
    }

    private static boolean isNamed(Element element, List<String> part) {
        return element.getSimpleName().contentEquals(part.getFirst());
    }

    private static List<String> within(ExecutableElement accessor, List<String> part) {
        return Stream.concat(Stream.of(accessor.getSimpleName().toString()), part.stream())
                .toList();
    }

    private static List<String> below(List<String> part) {
        return part.stream().skip(1).toList();
    }
}
