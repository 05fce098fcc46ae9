package io.doudou.generator;

import static io.doudou.generator.CallScanner.classOf;

import com.sun.source.tree.ConditionalExpressionTree;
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
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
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

    /** The field that a setter, or a step of a builder, replaces. */
    static Optional<String> setBy(ExecutableElement method) {
        if (method.getParameters().size() != 1 || !isOfInstance(method)) {
            return Optional.empty();
        }
        var name = method.getSimpleName().toString();
        return returnsItsClass(method) && namesIn(method.getReturnType()).contains(name)
                ? Optional.of(name)
                : fieldOf(method, SETTER);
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

    /** The fields that a class declares. */
    static List<String> namesIn(TypeMirror type) {
        return type instanceof DeclaredType declared
                ? ElementFilter.fieldsIn(declared.asElement().getEnclosedElements()).stream()
                        .map(it -> it.getSimpleName().toString())
                        .toList()
                : List.of();
    }

    static boolean returnsItsClass(ExecutableElement method) {
        return method.getReturnType() instanceof DeclaredType result
                && result.asElement().equals(classOf(method));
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

    /**
     * The parameter of {@code id != null ? id : newId()} in a constructor. Such a default is right
     * for each caller that has an id.
     */
    Optional<TreePath> parameterWithDefault(TreePath code) {
        boolean hasDefault =
                code.getLeaf() instanceof ConditionalExpressionTree choice
                        ? choice.getCondition().toString().endsWith("= null")
                        : scanner.nameOf(code).startsWith("java.util.Objects.requireNonNullElse");
        return hasDefault
                ? Paths.childrenOf(code).stream()
                        .skip(1)
                        .filter(this::isParameterOfConstructor)
                        .findFirst()
                : Optional.empty();
    }

    private boolean isParameterOfConstructor(TreePath code) {
        return scanner.trees.getElement(code) instanceof VariableElement variable
                && variable.getKind() == ElementKind.PARAMETER
                && variable.getEnclosingElement() instanceof ExecutableElement method
                && method.getKind() == ElementKind.CONSTRUCTOR;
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
