package io.doudou.health.warm;

/** The inspection of a health check that can refuse the start of an application. */
@FunctionalInterface
public interface StartCheck {

    /** Throws if the program must not serve. Another system that is away is no reason. */
    void checkStart() throws InterruptedException;
}
