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
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.util.TreePath;

import io.doudou.generator.ProgramValues.Call;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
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
 * Turns the expressions of one class into values. Their sources are the calls that give another
 * result each time: random numbers, clocks and the keys that a database generates.
 */
final class ValueReader {

    private static final Pattern CHANGES =
            Pattern.compile(
                    "java\\.(util\\.UUID\\.randomUUID|time\\.\\w+\\.now"
                            + "|time\\.(Clock|InstantSource)\\.(instant|millis)"
                            + "|lang\\.(System\\.(currentTimeMillis|nanoTime)|Math\\.random)"
                            + "|[\\w.]*Random\\w*\\.next\\w*)");

    private static final Pattern COUNTS =
            Pattern.compile(
                    "java\\.util\\.concurrent\\.atomic\\.\\w+\\.(incrementAndGet|getAndIncrement)");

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
    private final ProgramValues program;
    private final Function<TreePath, Object> owners;
    private final Map<Tree, Value> values = new HashMap<>();
    private final Queue<Runnable> unread = new ArrayDeque<>();

    /**
     * @param owners gives the method whose attempts repeat some code
     */
    ValueReader(FlowScanner scanner, ProgramValues program, Function<TreePath, Object> owners) {
        this.scanner = scanner;
        this.program = program;
        this.owners = owners;
    }

    /** Any of these expressions. */
    Value read(List<TreePath> code) {
        return complete(anyOf(code));
    }

    Call readCall(TreePath call) {
        return complete(callOf(call));
    }

    private <T> T complete(T result) {
        for (var next = unread.poll(); next != null; next = unread.poll()) {
            next.run();
        }
        return result;
    }

    /** It is filled later, because a variable may depend on itself. */
    private Value valueOf(TreePath code) {
        return values.computeIfAbsent(
                code.getLeaf(),
                _ -> {
                    var content = new ArrayList<Value>(1);
                    unread.add(() -> content.add(convert(code)));
                    return Value.anyOf(content);
                });
    }

    private List<Value> valuesOf(List<TreePath> code) {
        return code.stream().map(this::valueOf).toList();
    }

    private Value anyOf(List<TreePath> code) {
        return Value.anyOf(valuesOf(code));
    }

    private Call callOf(TreePath call) {
        var receiver = Paths.receiverOf(call).map(this::valueOf).orElseGet(() -> thisAt(call));
        return new Call(owners.apply(call), receiver, valuesOf(Paths.argumentsOf(call)));
    }

    private Value convert(TreePath code) {
        var type = scanner.trees.getTypeMirror(code);
        if (type == null || type.getKind() == TypeKind.BOOLEAN) {
            return Value.UNKNOWN;
        }
        var element = scanner.trees.getElement(code);
        return switch (code.getLeaf()) {
            case ParenthesizedTree _, TypeCastTree _, UnaryTree _, ConditionalExpressionTree _ ->
                    anyOf(Paths.childrenOf(code));
            case BinaryTree _ -> Value.calculatedFrom(valuesOf(Paths.childrenOf(code)));
            case IdentifierTree _ when element instanceof VariableElement variable ->
                    ofVariable(code, variable);
            case LambdaExpressionTree it -> anyOf(scanner.assignments().resultsOf(it));
            case NewClassTree _ when element instanceof ExecutableElement constructor ->
                    byName(code, constructor);
            case MethodInvocationTree _ when element instanceof ExecutableElement method ->
                    ofCall(code, method);
            default -> Value.UNKNOWN;
        };
    }

    private Value ofVariable(TreePath use, VariableElement variable) {
        var name = variable.getSimpleName().toString();
        var holder = variable.getEnclosingElement();
        if (variable.getKind().isField()) {
            return holder == null || holder.getKind() != ElementKind.RECORD
                    ? Value.UNKNOWN
                    : name.equals("this") ? thisAt(use) : thisAt(use).component(name);
        }
        if (holder instanceof ExecutableElement method
                && method.getParameters().contains(variable)) {
            return program.parameterOf(method, method.getParameters().indexOf(variable));
        }
        var assigned = anyOf(scanner.assignments().valuesOf(variable));
        // The entries of a map often mean different things.
        return variable.asType().toString().contains("Map<")
                ? assigned
                : Value.anyOf(List.of(assigned, anyOf(scanner.assignments().contentsOf(variable))));
    }

    private Value thisAt(TreePath code) {
        return owners.apply(code) instanceof ExecutableElement method
                ? program.receiverOf(method)
                : Value.UNKNOWN;
    }

    private Value ofCall(TreePath code, ExecutableElement method) {
        var name = scanner.nameOf(code);
        var simpleName = method.getSimpleName().toString();
        var call = callOf(code);
        var receiver =
                method.getModifiers().contains(Modifier.STATIC) ? Value.UNKNOWN : call.receiver();
        var inputs = Stream.concat(Stream.of(receiver), call.arguments().stream()).toList();
        if (CHANGES.matcher(name).matches()
                || (COUNTS.matcher(name).matches() && isOfField(code))) {
            return source(code, "the " + name.replaceAll("^[a-z.]+", "") + "()");
        } else if (scanner.declarations.sentBy(method).isPresent()) {
            // An implementation in this compilation may be a fake, or have its results stored.
            return Value.UNKNOWN;
        } else if (INSERTS.matcher(name).matches()) {
            return inserted(code, Value.anyOf(call.arguments()));
        } else if (isAccessor(method)) {
            return receiver.component(simpleName);
        } else if (CALCULATES.matcher(name).matches()) {
            return Value.calculatedFrom(inputs);
        } else if (PASSES.matcher(name).matches()) {
            // The index or key of get only chooses a value.
            return simpleName.equals("get") ? receiver : Value.anyOf(inputs);
        } else if (SELECTS.matcher(name).matches()) {
            return receiver;
        } else if (MAPS.matcher(name).matches()) {
            return Value.anyOf(
                    Paths.argumentsOf(code).stream().map(it -> mapped(receiver, it)).toList());
        } else if (classOf(method).getSimpleName().toString().endsWith("Builder")) {
            return Value.anyOf(
                    List.of(receiver, Value.anyOf(call.arguments()).asComponent(simpleName)));
        }
        return Value.anyOf(
                List.of(program.resultOf(method, call), converted(code, method, receiver)));
    }

    /** A local counter starts anew in each attempt. */
    private boolean isOfField(TreePath call) {
        return Paths.receiverOf(call)
                .map(scanner.trees::getElement)
                .filter(it -> it.getKind().isField())
                .isPresent();
    }

    private Value source(TreePath call, String what) {
        var unit = call.getCompilationUnit();
        long start = scanner.trees.getSourcePositions().getStartPosition(unit, call.getLeaf());
        var file = unit.getSourceFile().getName().replaceAll(".*[/\\\\]", "");
        var source = "%s of %s:%s".formatted(what, file, unit.getLineMap().getLineNumber(start));
        var owner = owners.apply(call);
        return trail -> trail.arrive(owner, source);
    }

    private Value inserted(TreePath call, Value row) {
        var generated = source(call, "a value that is generated by the insert");
        var filled =
                Paths.receiverOf(call).flatMap(it -> Tables.recordOf(it, scanner)).stream()
                        .flatMap(it -> ElementFilter.fieldsIn(it.getEnclosedElements()).stream())
                        .filter(ValueReader::isFilledByInsert)
                        .map(it -> generated.asComponent(it.getSimpleName().toString()));
        return Value.anyOf(Stream.concat(filled, Stream.of(row)).toList());
    }

    private static boolean isFilledByInsert(Element field) {
        return has(field, "jakarta.persistence.GeneratedValue")
                || has(field, "io.doudou.data.CreatedAt")
                || has(field, "io.doudou.data.ChangedAt");
    }

    private Value mapped(Value input, TreePath function) {
        if (!(function.getLeaf() instanceof MemberReferenceTree
                && scanner.trees.getElement(function) instanceof ExecutableElement method)) {
            return valueOf(function);
        }
        return isAccessor(method)
                ? input.component(method.getSimpleName().toString())
                : program.resultOf(method, new Call(owners.apply(function), input, List.of(input)));
    }

    /**
     * A record's factory, {@code with…} or {@code to…} is taken to keep the names of values,
     * because its code may be in another module.
     */
    private Value converted(TreePath call, ExecutableElement method, Value receiver) {
        var name = method.getSimpleName().toString();
        if (classOf(method).getKind() != ElementKind.RECORD) {
            return Value.UNKNOWN;
        }
        if (method.getModifiers().contains(Modifier.STATIC)) {
            return method.getReturnType() instanceof DeclaredType result
                            && result.asElement().equals(classOf(method))
                    ? byName(call, method)
                    : Value.UNKNOWN;
        }
        if (name.matches("(to|as)[A-Z].*")) {
            return receiver;
        }
        return name.startsWith("with") ? byName(call, method) : Value.UNKNOWN;
    }

    /** A new value whose components are the arguments of a call. */
    private Value byName(TreePath call, ExecutableElement method) {
        var owner = classOf(method);
        if (owner.getKind() != ElementKind.RECORD && !owner.toString().startsWith("java.")) {
            return Value.UNKNOWN;
        }
        var arguments = valuesOf(Paths.argumentsOf(call));
        var parameters = method.getParameters();
        var components = new ArrayList<Value>();
        for (int i = 0; i < arguments.size() && !parameters.isEmpty(); i++) {
            var parameter = parameters.get(Math.min(i, parameters.size() - 1));
            components.add(arguments.get(i).asComponent(parameter.getSimpleName().toString()));
        }
        return Value.anyOf(components);
    }

    static boolean isAccessor(ExecutableElement method) {
        return classOf(method) instanceof TypeElement type
                && method.getParameters().isEmpty()
                && type.getRecordComponents().stream()
                        .anyMatch(it -> it.getSimpleName().equals(method.getSimpleName()));
    }
}
