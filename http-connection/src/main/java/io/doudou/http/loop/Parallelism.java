package io.doudou.http.loop;

/**
 * Decides the number of carrier threads for the JVM's virtual threads: raises it as soon as virtual
 * threads wait for one, and lowers it again afterwards. Confined to one thread.
 */
final class Parallelism {

    /** The factor by which the number grows while threads wait. */
    private static final int GROWTH = 4;

    /** The most platform threads, unless four times the normal number is more. */
    private static final int MAX_AT_LEAST = 256;

    /** Checks without a delayed thread before the number falls: from a second to a minute. */
    static final int CALM_LOOKS_MIN = 50;

    static final int CALM_LOOKS_MAX = 3000;

    private final int normal;
    private final int max;
    private int current;
    private int calmLooks;
    private int calmLooksWanted = CALM_LOOKS_MIN;

    // The fewest threads in use at any check of this period. Long computations are seen by every
    // check.
    private int alwaysInUse = Integer.MAX_VALUE;
    private boolean hasFallen;

    /**
     * @param normal the JVM's initial parallelism, which the operator may have set
     */
    Parallelism(int normal) {
        this.normal = normal;
        this.max = Math.max(MAX_AT_LEAST, normal * GROWTH);
        this.current = normal;
    }

    int normal() {
        return normal;
    }

    int current() {
        return current;
    }

    /** Whether the parallelism is above normal. */
    boolean isRaised() {
        return current > normal;
    }

    boolean isAtMax() {
        return current == max;
    }

    /** Raises the parallelism, because virtual threads wait and all carrier threads are in use. */
    void raise() {
        if (hasFallen) {
            // It was lowered too early.
            calmLooksWanted = Math.min(CALM_LOOKS_MAX, 2 * calmLooksWanted);
        }
        current = Math.min(max, current * GROWTH);
        hasFallen = false;
        beginPeriod();
    }

    /**
     * Records a check at which no virtual thread was delayed.
     *
     * @param inUse how many platform threads run a virtual thread at this moment
     */
    void calm(int inUse) {
        alwaysInUse = Math.min(alwaysInUse, inUse);
        calmLooks++;
        if (calmLooks >= calmLooksWanted) {
            var enough = Math.min(current, normal + alwaysInUse);
            hasFallen = enough < current;
            if (!hasFallen) {
                calmLooksWanted = CALM_LOOKS_MIN;
            }
            current = enough;
            beginPeriod();
        }
    }

    private void beginPeriod() {
        calmLooks = 0;
        alwaysInUse = Integer.MAX_VALUE;
    }
}
