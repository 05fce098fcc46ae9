package io.doudou.call;

import java.lang.StackWalker.StackFrame;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Finds the class that creates or uses an executor, on the stack of the current thread. */
final class ExecutorFrames {

    private static final int FRAMES_MAX = 10;

    private static final StackWalker STACK =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private ExecutorFrames() {}

    /** The class whose static initializer creates the executor. */
    static Optional<Class<?>> initializing() {
        return STACK.walk(frames ->
                frames.limit(FRAMES_MAX)
                        .filter(frame -> frame.getMethodName().equals("<clinit>"))
                        .findFirst()
                        .map(StackFrame::getDeclaringClass));
    }

    /** The class that adds a stage to a complete future, and so submits it too. */
    static Optional<Class<?>> addingStage() {
        var frames = STACK.walk(all -> all.dropWhile(frame -> !isOfFuture(frame)).toList());
        boolean isAdding =
                frames.stream()
                        .takeWhile(ExecutorFrames::isOfFuture)
                        .anyMatch(frame -> frame.getMethodName().endsWith("Async"));
        return frames.stream()
                .filter(frame -> isAdding && !isOfFuture(frame))
                .findFirst()
                .map(StackFrame::getDeclaringClass);
    }

    private static boolean isOfFuture(StackFrame frame) {
        return frame.getClassName().startsWith(CompletableFuture.class.getName());
    }
}
