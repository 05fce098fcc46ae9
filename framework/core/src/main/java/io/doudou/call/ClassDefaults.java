package io.doudou.call;

import io.doudou.release.ProjectDefaults;
import io.doudou.release.ReleaseNumber;

import java.util.function.Function;

/** The defaults of the program of each class, for code that has no settings. Thread-safe. */
final class ClassDefaults extends ClassValue<ReleaseNumber> {

    static final ClassDefaults OF_PROCESS = new ClassDefaults(ProjectDefaults::ofProgramWith);

    private final Function<Class<?>, ReleaseNumber> defaultsOf;

    ClassDefaults(Function<Class<?>, ReleaseNumber> defaultsOf) {
        this.defaultsOf = defaultsOf;
    }

    @Override
    protected ReleaseNumber computeValue(Class<?> type) {
        return defaultsOf.apply(type);
    }
}
