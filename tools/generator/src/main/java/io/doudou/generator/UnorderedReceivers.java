package io.doudou.generator;

import com.sun.source.tree.MethodInvocationTree;

import io.doudou.generator.read.RelatedTopics;

import org.jspecify.annotations.Nullable;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/**
 * Reports a subscription of one receiver to {@link RelatedTopics}, as by {@code
 * OrderEventsTopics.of(billing)}. The interface alone is no mistake: its topics may have different
 * receivers.
 */
final class UnorderedReceivers extends BodyScanner {

    private final boolean isError;

    UnorderedReceivers(ProcessingEnvironment environment, boolean isError) {
        super(environment);
        this.isError = isError;
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method
                && method.getSimpleName().contentEquals("of")
                && method.getParameters().size() == 1
                && method.getParameters().getFirst().asType() instanceof DeclaredType parameter
                && parameter.asElement() instanceof TypeElement topics
                && method.getEnclosingElement() instanceof TypeElement generated
                && generated.getSimpleName().contentEquals(topics.getSimpleName() + "Topics")) {
            RelatedTopics.in(topics).ifPresent(it -> report(isError, it.problem(), call));
        }
        return super.visitMethodInvocation(call, null);
    }
}
