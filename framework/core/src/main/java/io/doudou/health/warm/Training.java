package io.doudou.health.warm;

/** The run in which {@code svc pack} lets the JVM record classes and method profiles. */
public final class Training {

    /** The system property that is {@code true} in such a run. */
    public static final String PROPERTY = "doudou.training";

    /** The system property that is also {@code true} if an empty service is trained. */
    public static final String EMPTY_PROPERTY = "doudou.training.empty";

    private Training() {}

    public static boolean isRunning() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Whether code that is not Doudou's must stay out, because nothing can limit what it does. */
    public static boolean isEmpty() {
        return Boolean.getBoolean(EMPTY_PROPERTY);
    }
}
