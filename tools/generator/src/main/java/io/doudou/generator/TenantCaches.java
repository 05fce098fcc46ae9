package io.doudou.generator;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import io.doudou.generator.read.SharedTables;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/**
 * Reports a cache that keeps a tenant's rows under a key without the tenant. No statement runs for
 * a cached value, so nothing could refuse it to another tenant at run time.
 */
final class TenantCaches extends FlowScanner {

    private static final String PROBLEM =
            "this keeps what one tenant has read, and may give it to all others: use a cache whose"
                    + " key has the tenant, as in record Key(Optional<Tenant> tenant, long id) with"
                    + " Tenant.find(); if no other tenant can reach the entry, write"
                    + " @SuppressWarnings(\"doudou\") on the field";

    private static final String CACHE = "com\\.(github\\.benmanes\\.caffeine|google\\.common)\\.";

    private static final Pattern STORES =
            Pattern.compile(
                    "java\\.util\\.[\\w.]*Map\\.(put(IfAbsent)?|compute(IfAbsent)?)|"
                            + CACHE
                            + "cache\\.\\w*Cache\\.(get|put)");

    private static final Pattern FILLS =
            Pattern.compile("java\\.util\\.[\\w.]+\\.(addAll|putAll)|.*\\.atomic\\.\\w+\\.set");

    /** No other caller can name such a key. */
    private static final Pattern MAKES_TOKEN =
            Pattern.compile("java\\.util\\.UUID\\.randomUUID|java\\.security\\.SecureRandom\\..*");

    private static final Pattern LOADS = Pattern.compile(CACHE + "cache\\.\\w+\\.build(Async)?");

    private static final Pattern READS_OF_DAO =
            Pattern.compile(
                    "io\\.doudou\\.data\\.Dao\\.(get|lock|insert|find|exists|select|stream|count|page|slice)\\w*");

    private static final Pattern READS_OF_JOOQ =
            Pattern.compile("org\\.jooq\\.\\w+\\.(from|selectFrom|\\w*[jJ]oin|fetch\\w*)");

    private static final Pattern IS_SHARED =
            Pattern.compile("Concurrent\\w*Map|CopyOnWrite|AtomicReference|" + CACHE);

    private static final Pattern NAMES_TENANT =
            Pattern.compile("^\\w*(?i:tenant)|io\\.doudou\\.call\\.(Tenant|Caller)\\b");

    /** The methods whose results may come from a table with tenants. */
    private final Marks readers = new Marks();

    /** The classes whose objects outlive a call, because a service or a static field has one. */
    private final Marks lasting = new Marks();

    TenantCaches(ProcessingEnvironment environment, ReleaseNumber defaults) {
        super(environment, StricterRule.MIXED_TENANTS, defaults);
    }

    @Override
    public @Nullable Void visitMethod(MethodTree declaration, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            for (var overridden : declarations.overriddenBy(method)) {
                readers.link(method, overridden);
                if (isOfProgram(overridden)) {
                    lasting.link(classOf(overridden), classOf(method));
                }
            }
        }
        return super.visitMethod(declaration, null);
    }

    @Override
    public @Nullable Void visitVariable(VariableTree variable, @Nullable Void unused) {
        var field = trees.getElement(getCurrentPath());
        if (field != null
                && field.getKind().isField()
                && field.asType() instanceof DeclaredType type) {
            whenLasting(field, () -> lasting.mark(type.asElement()));
        }
        return super.visitVariable(variable, null);
    }

    /** A field that is filled when it is first needed is a cache with one entry. */
    @Override
    public @Nullable Void visitAssignment(AssignmentTree assignment, @Nullable Void unused) {
        var place = getCurrentPath();
        var field = trees.getElement(new TreePath(place, assignment.getVariable()));
        if (field != null && field.getKind().isField() && isInIf(place)) {
            checkField(field, place, new TreePath(place, assignment.getExpression()));
        }
        return super.visitAssignment(assignment, null);
    }

    @Override
    void visitCall(TreePath call, ExecutableElement method) {
        resultFedBy(call).ifPresent(owner -> whenRead(call, () -> readers.mark(owner)));
        var arguments = Paths.argumentsOf(call);
        var name = nameOf(call);
        if (arguments.size() > 1 && STORES.matcher(name).matches()) {
            fieldOf(call)
                    .filter(_ -> isSharedKey(arguments.getFirst()))
                    .ifPresent(it -> checkField(it, call, arguments.get(1)));
        } else if (arguments.size() == 1 && FILLS.matcher(name).matches() && isInIf(call)) {
            fieldOf(call).ifPresent(it -> checkField(it, call, arguments.getFirst()));
        } else if (arguments.size() == 1 && LOADS.matcher(name).matches() && !isSuppressed(call)) {
            check(arguments.getFirst(), () -> report(PROBLEM, call));
        }
    }

    private void checkField(Element field, TreePath place, TreePath value) {
        if (UncheckedResults.isSuppressed(field) || isSuppressed(place)) {
            return;
        }
        Runnable report = () -> report(PROBLEM, place);
        check(value, isThreadSafe(field) ? report : () -> whenLasting(field, report));
    }

    private void check(TreePath value, Runnable ifOfTenant) {
        var parts =
                behind(value)
                        .map(trees::getElement)
                        .distinct()
                        .flatMap(it -> assignments().contentsOf(it).stream());
        Stream.concat(Stream.of(value), parts)
                .flatMap(this::behind)
                .forEach(it -> whenRead(it, ifOfTenant));
    }

    private Stream<TreePath> behind(TreePath value) {
        return assignments().behind(value, this::isOfChosenTenant).stream();
    }

    /** Whether the requests of two tenants visibly may have the same key. */
    private boolean isSharedKey(TreePath key) {
        return assignments().behind(key).stream()
                .noneMatch(it ->
                        namesTenant(it)
                                || MAKES_TOKEN.matcher(nameOf(it)).matches()
                                || isHelperOfOtherClass(it));
    }

    /** It may add the tenant to a key. */
    private boolean isHelperOfOtherClass(TreePath call) {
        return call.getLeaf() instanceof MethodInvocationTree
                && trees.getElement(call) instanceof ExecutableElement method
                && isOfProgram(method)
                && !nameOf(call).matches("(io\\.doudou\\.data|org\\.jooq)\\..*")
                && !ValueReader.isAccessor(method)
                && assignments().valuesOf(method).isEmpty();
    }

    /** Runs the action if a call reads for the current tenant, which a later class may show. */
    private void whenRead(TreePath call, Runnable action) {
        if (!(call.getLeaf() instanceof MethodInvocationTree
                        || call.getLeaf() instanceof MemberReferenceTree)
                || !(trees.getElement(call) instanceof ExecutableElement method)) {
            return;
        }
        if (readsTableOfTenants(call)) {
            if (!choosesTenant(call)) {
                action.run();
            }
        } else if (isOfProgram(method) && hasResult(method) && !choosesTenant(call)) {
            readers.whenMarked(method, action);
        }
    }

    private boolean readsTableOfTenants(TreePath call) {
        var name = nameOf(call);
        var tables =
                READS_OF_DAO.matcher(name).matches()
                        ? Paths.receiverOf(call).stream().toList()
                        : READS_OF_JOOQ.matcher(name).matches()
                                ? Paths.argumentsOf(call)
                                : List.<TreePath>of();
        return tables.stream()
                .flatMap(it -> Tables.recordOf(it, this).stream())
                .anyMatch(SharedTables::hasTenant);
    }

    /** Such code has the same result for each caller. */
    private boolean choosesTenant(TreePath code) {
        for (var path = code.getParentPath(); path != null; path = path.getParentPath()) {
            if (isOfChosenTenant(path)) {
                return true;
            }
        }
        return false;
    }

    private boolean isOfChosenTenant(TreePath code) {
        return code.getLeaf() instanceof MethodInvocationTree
                && nameOf(code).matches("io\\.doudou\\.call\\.Tenant\\.(call|run)");
    }

    /** The method around a call, if it has a result. */
    private Optional<ExecutableElement> resultFedBy(TreePath call) {
        for (var path = call; path != null; path = path.getParentPath()) {
            if (path.getLeaf() instanceof MethodTree
                    && trees.getElement(path) instanceof ExecutableElement method) {
                return Optional.of(method).filter(TenantCaches::hasResult);
            }
        }
        return Optional.empty();
    }

    private static boolean hasResult(ExecutableElement method) {
        return method.getReturnType().getKind() != TypeKind.VOID;
    }

    private boolean namesTenant(TreePath code) {
        var element = trees.getElement(code);
        return element != null
                && (isAboutTenant(element)
                        || (element instanceof VariableElement
                                && element.asType() instanceof DeclaredType type
                                && type.asElement() instanceof TypeElement key
                                && key.getRecordComponents().stream()
                                        .anyMatch(TenantCaches::isAboutTenant)
                                && isWholeKey(code)));
    }

    /** One other component of a row does not tell its tenant. */
    private static boolean isWholeKey(TreePath variable) {
        return !(variable.getParentPath().getLeaf() instanceof MemberSelectTree);
    }

    private static boolean isAboutTenant(Element element) {
        return NAMES_TENANT.matcher(element.getSimpleName() + " " + element.asType()).find()
                || (element instanceof ExecutableElement accessor && readsTenantId(accessor));
    }

    private static boolean readsTenantId(ExecutableElement accessor) {
        return ElementFilter.fieldsIn(classOf(accessor).getEnclosedElements()).stream()
                .filter(it -> it.getSimpleName().equals(accessor.getSimpleName()))
                .anyMatch(it -> has(it, "io.doudou.data.TenantId"));
    }

    private Optional<Element> fieldOf(TreePath call) {
        var holder = Paths.receiverOf(call);
        if (holder.filter(it -> nameOf(it).endsWith(".asMap")).isPresent()) {
            holder = holder.flatMap(Paths::receiverOf);
        }
        return holder.map(trees::getElement).filter(it -> it.getKind().isField());
    }

    private boolean isThreadSafe(Element field) {
        return field.getModifiers().contains(Modifier.VOLATILE)
                || IS_SHARED.matcher(field.asType().toString()).find()
                || assignments().valuesOf(field).stream()
                        .anyMatch(it ->
                                it.getLeaf() instanceof NewClassTree made
                                        && IS_SHARED
                                                .matcher(made.getIdentifier().toString())
                                                .find());
    }

    /** Any other object may live only as long as one call. */
    private void whenLasting(Element field, Runnable action) {
        if (!(field.getEnclosingElement() instanceof TypeElement owner)) {
            return;
        }
        if (field.getModifiers().contains(Modifier.STATIC) || isService(owner)) {
            action.run();
        } else {
            lasting.whenMarked(owner, action);
        }
    }

    private boolean isService(TypeElement type) {
        return type.getInterfaces().stream()
                .map(environment.getTypeUtils()::asElement)
                .anyMatch(it -> it != null && has(it, "io.doudou.service.Service"));
    }

    private static boolean isInIf(TreePath code) {
        return StreamSupport.stream(code.spliterator(), false).anyMatch(IfTree.class::isInstance);
    }
}
