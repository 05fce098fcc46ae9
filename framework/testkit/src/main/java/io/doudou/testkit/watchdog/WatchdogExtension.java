package io.doudou.testkit.watchdog;

import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.PreInterruptCallback;
import org.junit.jupiter.api.extension.PreInterruptContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

import java.lang.reflect.Method;
import java.util.Optional;

/**
 * Tells the {@link Watchdog} what JUnit runs. JUnit's timeout only interrupts a test, which does
 * not end {@code CompletableFuture.join}, a read from a socket or process, or a busy loop.
 *
 * <p>JUnit finds it when {@code junit.jupiter.extensions.autodetection.enabled} is true. Projects
 * set that for other extensions, so it also needs {@code doudou.test.watchdog=true}.
 */
public final class WatchdogExtension
        implements BeforeAllCallback, InvocationInterceptor, PreInterruptCallback {

    private static final String ENABLED = "doudou.test.watchdog";
    private static final Namespace NAMESPACE = Namespace.create(WatchdogExtension.class);

    /** For JUnit's service loader. */
    public WatchdogExtension() {}

    @Override
    public void beforeAll(ExtensionContext context) {
        watchdog(context)
                .ifPresent(it -> it.progressed("the start of " + context.getDisplayName()));
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        watched(invocation, method, context);
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        watched(invocation, method, context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        watched(invocation, method, context);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        watched(invocation, method, context);
    }

    @Override
    public <T extends @Nullable Object> T interceptTestFactoryMethod(
            Invocation<T> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        return watched(invocation, method, context);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        watched(invocation, method, context);
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<@Nullable Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        watched(invocation, method, context);
    }

    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> invocation,
            DynamicTestInvocationContext test,
            ExtensionContext context)
            throws Throwable {
        watchdog(context).ifPresent(it -> it.progressed("the start of " + context.getUniqueId()));
        invocation.proceed();
    }

    @Override
    public void beforeThreadInterrupt(PreInterruptContext interrupt, ExtensionContext context) {
        var watchdog = watchdog(context);
        if (watchdog.isPresent()) {
            watchdog.get().timedOut(interrupt.getThreadToInterrupt());
            System.err.println(WatchdogThread.allThreads());
        }
    }

    private static <T extends @Nullable Object> T watched(
            Invocation<T> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        var name = method.getTargetClass().getName() + "." + method.getExecutable().getName();
        var watchdog = watchdog(context);
        watchdog.ifPresent(it -> it.began(Thread.currentThread(), name));
        try {
            return invocation.proceed();
        } finally {
            watchdog.ifPresent(it -> it.ended(Thread.currentThread()));
        }
    }

    /** JUnit closes the thread with its store, after the last test. */
    private static Optional<Watchdog> watchdog(ExtensionContext context) {
        if (!context.getConfigurationParameter(ENABLED, Boolean::parseBoolean).orElse(false)) {
            return Optional.empty();
        }
        var store = context.getRoot().getStore(NAMESPACE);
        var thread =
                store.computeIfAbsent(
                        ENABLED,
                        _ -> new WatchdogThread(Ticker.system()).start(),
                        WatchdogThread.class);
        return Optional.of(thread.watchdog());
    }
}
