package io.doudou.generator;

import com.sun.source.tree.ClassTree;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;

/** Runs an action for each anonymous and local class. */
final class LocalClasses extends BodyScanner {

    private final Consumer<TypeElement> action;

    LocalClasses(ProcessingEnvironment environment, Consumer<TypeElement> action) {
        super(environment);
        this.action = action;
    }

    @Override
    public @Nullable Void visitClass(ClassTree tree, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof TypeElement type
                && (type.getNestingKind() == NestingKind.ANONYMOUS
                        || type.getNestingKind() == NestingKind.LOCAL)) {
            action.accept(type);
        }
        return super.visitClass(tree, null);
    }
}
