package io.doudou.work;

/** The ways in which {@link Work} reaches another thread. */
public enum Handover {
    /** A task of an executor, which runs beside the thread that has submitted it. */
    TASK,
    /** A call scope that was taken along, and may be used at any later time. */
    SCOPE,
    /** A thread that takes the place of another, which waits meanwhile. */
    AWAITED
}
