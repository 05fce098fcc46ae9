package io.doudou.generator;

import static io.doudou.generator.CallScanner.classOf;

import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.TreePath;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.ElementFilter;

/**
 * Follows values into the fields of an object, through its constructors and setters. Setters and
 * getters count by their names, because their code may be generated, or in another module.
 */
final class ObjectFields {

    private static final Pattern SETTER = Pattern.compile("set\\p{Lu}.*");
    private static final Pattern GETTER = Pattern.compile("get\\p{Lu}.*");

    private final FlowScanner scanner;
    private final Function<TreePath, Value> values;
    private final Function<TreePath, Object> owners;

    /**
     * @param values gives the value of an expression
     * @param owners gives the constructor, or for an initializer the class, that has some code
     */
    ObjectFields(
            FlowScanner scanner,
            Function<TreePath, Value> values,
            Function<TreePath, Object> owners) {
        this.scanner = scanner;
        this.values = values;
        this.owners = owners;
    }

    /** The field that a method sets. */
    static Optional<String> setBy(ExecutableElement method) {
        return method.getParameters().size() == 1 ? fieldOf(method, SETTER) : Optional.empty();
    }

    /** The field that a method returns. */
    static Optional<String> readBy(ExecutableElement method) {
        return method.getParameters().isEmpty() ? fieldOf(method, GETTER) : Optional.empty();
    }

    private static Optional<String> fieldOf(ExecutableElement method, Pattern kind) {
        return Optional.of(method.getSimpleName().toString())
                .filter(it -> kind.matcher(it).matches() && isOfInstance(method))
                .map(it -> Character.toLowerCase(it.charAt(3)) + it.substring(4));
    }

    static boolean isOfInstance(Element member) {
        return !member.getModifiers().contains(Modifier.STATIC);
    }

    /** The object that a constructor leaves. Its own assignments replace all other values. */
    Value madeBy(TreePath declaration, ExecutableElement constructor) {
        var others = callsOfConstructors(declaration);
        boolean initializes = others.stream().noneMatch(ObjectFields::isOfThisClass);
        var made = new ArrayList<>(others.stream().map(values).toList());
        var assigned = new ArrayList<Value>();
        var replaced = new ArrayList<String>();
        var type = classOf(constructor);
        for (var field : ElementFilter.fieldsIn(type.getEnclosedElements())) {
            var name = field.getSimpleName().toString();
            for (var value : scanner.assignments().valuesOf(field)) {
                var owner = owners.apply(value);
                if (owner.equals(constructor)) {
                    assigned.add(values.apply(value).asComponent(name));
                    replaced.add(name);
                } else if (owner.equals(type) && initializes) {
                    made.add(values.apply(value).asComponent(name));
                }
            }
        }
        return Value.anyOf(List.of(Value.anyOf(made).without(replaced), Value.anyOf(assigned)));
    }

    private static boolean isOfThisClass(TreePath callOfConstructor) {
        return callOfConstructor.getLeaf().toString().startsWith("this(");
    }

    /** Its statement {@code this(…)} or {@code super(…)}. */
    private List<TreePath> callsOfConstructors(TreePath declaration) {
        var body = ((MethodTree) declaration.getLeaf()).getBody();
        return body == null
                ? List.of()
                : Paths.childrenOf(new TreePath(declaration, body)).stream()
                        .filter(it -> it.getLeaf() instanceof ExpressionStatementTree)
                        .flatMap(it -> Paths.childrenOf(it).stream())
                        .filter(it -> it.getLeaf() instanceof MethodInvocationTree)
                        .filter(it -> scanner.nameOf(it).endsWith(".<init>"))
                        .toList();
    }

    /** The object of a variable, after the setters and assignments that stand before its use. */
    Value changedBefore(TreePath use, Element variable, Value initial) {
        var replaced = new ArrayList<String>();
        var parts = new ArrayList<Value>();
        for (var change : scanner.assignments().changesOf(variable)) {
            if (scanner.startOf(change.value()) < scanner.startOf(use)) {
                replaced.add(change.field());
                parts.add(values.apply(change.value()).asComponent(change.field()));
            }
        }
        return parts.isEmpty()
                ? initial
                : Value.anyOf(List.of(initial.without(replaced), Value.anyOf(parts)));
    }
}
