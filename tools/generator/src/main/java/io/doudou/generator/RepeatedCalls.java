package io.doudou.generator;

import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.TryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;

/**
 * Reports a call with {@code @Once} that a second attempt of its caller would get wrong. At run
 * time, that shows only after a failure, when the first call has taken effect.
 */
final class RepeatedCalls extends FlowScanner {

    private static final String CHANGING =
            "this call gets %s, which differs in each attempt, so a retry would make it a second"
                + " time: use Inbox.currentId() as the id, and take a time from the request or the"
                + " event, or let the called service set it";

    private static final String CHANGING_KEY =
            "this key has %s, which differs in each attempt, so a retry would repeat its calls:"
                + " make it of values that stay the same and tell this call from all others, such"
                + " as the id of the order and the number of its line";

    private static final String OF_JOB =
            "a job makes this call, so its next run would repeat it with a new key after a failure:"
                    + " give it a key that follows from its work, such as the invoice and the"
                    + " month, with withIdempotencyKey";

    private static final String OWN_KEY = "io.doudou.http.ServiceClient.withIdempotencyKey";

    private static final String TASK_OF_JOB = "io.doudou.job.Job.Task";

    private static final int DEPTH_MAX = 5;

    /** Stands for static initializers, and for the code that runs only after a commit. */
    private static final Object NOT_REPEATED = new Object();

    /** Stands for the lambdas that receive events. */
    private static final Object RECEIVER = new Object();

    /** Stands for the lambdas that are jobs. */
    private static final Object JOB = new Object();

    private final Marks ofAttempts = new Marks();
    private final Marks ofRetries = new Marks();
    private final Marks ofJobs = new Marks();
    private final UndoneCalls undone = new UndoneCalls(this, this::hasDerivedKey);
    private final FailuresAfterUndo failures =
            new FailuresAfterUndo(this, undone, ofAttempts, this::ownerOf);
    private final ProgramValues program = new ProgramValues();
    private ValueReader values = new ValueReader(this, program, this::ownerOf);

    RepeatedCalls(ProcessingEnvironment environment, ReleaseNumber defaults) {
        super(environment, StricterRule.REPEATED_CALLS, defaults);
        ofAttempts.mark(RECEIVER);
        ofJobs.mark(JOB);
    }

    @Override
    void beginTopLevelClass() {
        values = new ValueReader(this, program, this::ownerOf);
    }

    @Override
    public @Nullable Void visitMethod(MethodTree declaration, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            if (declarations.isRepeated(method)) {
                ofAttempts.mark(method);
            } else if (declarations.isRetried(method)) {
                ofRetries.mark(method);
            }
            addResult(method);
            for (var overridden : declarations.overriddenBy(method)) {
                link(overridden, method);
                program.addOverride(method, overridden);
                failures.addOverride(method, overridden);
                if (classOf(overridden).toString().equals(TASK_OF_JOB)) {
                    ofJobs.mark(method);
                }
            }
        }
        return super.visitMethod(declaration, null);
    }

    private void addResult(ExecutableElement method) {
        if (method.getKind() == ElementKind.CONSTRUCTOR) {
            program.addResult(method, values.readConstructor(getCurrentPath(), method));
            linkRepeats(method, classOf(method));
        } else {
            program.addResult(method, values.read(assignments().valuesOf(method)));
        }
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree creation, @Nullable Void unused) {
        var call = getCurrentPath();
        if (trees.getElement(call) instanceof ExecutableElement constructor
                && isOfProgram(constructor)) {
            linkRepeats(ownerOf(call), constructor);
            program.addCall(constructor, values.readCall(call));
        }
        return super.visitNewClass(creation, null);
    }

    @Override
    public @Nullable Void visitThrow(ThrowTree statement, @Nullable Void unused) {
        failures.addThrow(getCurrentPath());
        return super.visitThrow(statement, null);
    }

    @Override
    public @Nullable Void visitReturn(ReturnTree statement, @Nullable Void unused) {
        failures.addReturn(getCurrentPath());
        return super.visitReturn(statement, null);
    }

    @Override
    public @Nullable Void visitTry(TryTree statement, @Nullable Void unused) {
        failures.addTry(getCurrentPath());
        return super.visitTry(statement, null);
    }

    @Override
    void visitCall(TreePath call, ExecutableElement method) {
        var owner = ownerOf(call);
        undone.add(owner, call);
        failures.addCall(call, method);
        if (hasDerivedKey(call)) {
            ofRetries.withOrigin(
                    owner, it -> report(problemOfRetried((ExecutableElement) it), call));
            ofJobs.whenMarked(owner, () -> report(OF_JOB, call));
            checkArguments(call, ofAttempts, CHANGING, _ -> true);
        } else if (nameOf(call).equals(OWN_KEY)) {
            List.of(ofAttempts, ofRetries)
                    .forEach(it -> checkArguments(call, it, CHANGING_KEY, _ -> true));
            // A job's work may be that of a day, or of a row that it has committed.
            checkArguments(
                    call,
                    ofJobs,
                    CHANGING_KEY,
                    it -> it.matches("the (\\S*[rR]andom|System\\.|Instant\\.).*"));
        } else if (isOfProgram(method)) {
            link(owner, method);
            program.addCall(method, values.readCall(call));
        }
    }

    private void checkArguments(
            TreePath call, Marks repeated, String problem, Predicate<String> isWrongSource) {
        var arguments = values.read(Paths.argumentsOf(call));
        var report = reportUnlessWaived(call);
        Consumer<String> found =
                source -> {
                    if (isWrongSource.test(source)) {
                        report.accept(problem.formatted(source), call);
                    }
                };
        repeated.whenMarked(ownerOf(call), () -> Trail.search(arguments, repeated, found));
    }

    private static String problemOfRetried(ExecutableElement method) {
        return ("clients and gateways repeat the GET, PUT, DELETE or @Idempotent method %s.%s, and"
                    + " this call would get a new key each time: give that method @Once, and let"
                    + " its callers send a key; or give this call a key with withIdempotencyKey"
                    + " that no later change has again, such as the id and the version of its row")
                .formatted(classOf(method).getSimpleName(), method.getSimpleName());
    }

    private void link(Object caller, ExecutableElement callee) {
        linkRepeats(caller, callee);
        undone.link(caller, callee);
    }

    private void linkRepeats(Object caller, Object callee) {
        List.of(ofAttempts, ofRetries, ofJobs).forEach(it -> it.link(caller, callee));
    }

    /** The method whose attempts repeat some code; for the initializer of a field, its class. */
    private Object ownerOf(TreePath code) {
        for (var path = code; path.getParentPath() != null; path = path.getParentPath()) {
            if (path.getLeaf() instanceof MethodTree) {
                return Objects.requireNonNullElse(trees.getElement(path), NOT_REPEATED);
            }
            if (path.getLeaf() instanceof VariableTree
                    && trees.getElement(path) instanceof VariableElement field
                    && field.getKind().isField()
                    && ObjectFields.isOfInstance(field)) {
                return Objects.requireNonNullElse(field.getEnclosingElement(), NOT_REPEATED);
            }
            if (path.getLeaf() instanceof LambdaExpressionTree
                    || path.getLeaf() instanceof MemberReferenceTree) {
                if (nameOf(path.getParentPath()).equals(DATABASE + "afterCommit")) {
                    return NOT_REPEATED;
                }
                if (isReceiver(path)) {
                    return RECEIVER;
                }
                if (String.valueOf(trees.getTypeMirror(path)).equals(TASK_OF_JOB)) {
                    return JOB;
                }
            }
        }
        return NOT_REPEATED;
    }

    private boolean isReceiver(TreePath function) {
        return String.valueOf(trees.getTypeMirror(function))
                .matches("io\\.doudou\\.broker\\.(Listeners\\.Typed<.*|Receiver)");
    }

    /** Whether it calls a method with {@code @Once}, and visibly has no key of the program. */
    private boolean hasDerivedKey(TreePath call) {
        return trees.getElement(call) instanceof ExecutableElement method
                && declarations
                        .sentBy(method)
                        .filter(it -> Declarations.isOnce(it) && !declaresKey(it))
                        .isPresent()
                && Paths.receiverOf(call).filter(it -> isPlainClient(it, DEPTH_MAX)).isPresent();
    }

    private static boolean declaresKey(ExecutableElement method) {
        return method.getParameters().stream()
                .map(it -> it.getAnnotationMirrors().toString().toLowerCase(Locale.ROOT))
                .anyMatch(it -> it.contains("\"idempotency-key\""));
    }

    /** A parameter or a result of another class may be a client with a key. */
    private boolean isPlainClient(TreePath client, int depth) {
        var element = trees.getElement(client);
        if (element == null || element.getEnclosingElement() == null || depth == 0) {
            return false;
        }
        if (has(element.getEnclosingElement(), "io.doudou.api.Generated")) {
            return assignments().behind(client).stream()
                    .map(this::nameOf)
                    .noneMatch(OWN_KEY::equals);
        }
        var values = assignments().valuesOf(element);
        return element.getKind().isField()
                || (!values.isEmpty()
                        && values.stream().allMatch(it -> isPlainClient(it, depth - 1)));
    }
}
