/**
 * Runs tests after Maven has built their modules. Maven would make each module wait for the tests
 * of all below it, and start a JVM in each. Begin with {@link io.doudou.lanes.LaneRun}.
 */
@NullMarked
package io.doudou.lanes;

import org.jspecify.annotations.NullMarked;
