/**
 * Reads how a program is wired from its contract file and its classes, and derives the settings of
 * a system from that, for {@code TestSystem} and the commands. A running service only compares
 * itself with its {@link io.doudou.wiring.WiredLinks}.
 */
@NullMarked
package io.doudou.wiring;

import org.jspecify.annotations.NullMarked;
