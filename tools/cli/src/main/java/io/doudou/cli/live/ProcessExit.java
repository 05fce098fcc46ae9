package io.doudou.cli.live;

/** The end of a service process, whose status may ask the command for a new one. Thread-safe. */
public final class ProcessExit {

    /** The status of a process that cannot replace its code; no signal and no convention has it. */
    public static final int RESTART = 117;

    private volatile int status;

    ProcessExit() {}

    /** Begins a graceful stop, after which the command starts the process again. */
    void restart() {
        status = RESTART;
        Thread.ofPlatform().name("restart").start(() -> System.exit(RESTART));
    }

    /** Ends the process from its shutdown hook, with status 0 unless it is to restart. */
    void halt() {
        Runtime.getRuntime().halt(status);
    }
}
