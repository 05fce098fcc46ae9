/**
 * Reads how a program is wired from its contract file and its classes, for {@code TestSystem} and
 * the commands. A running service does not load this package.
 */
@NullMarked
package io.doudou.wiring;

import org.jspecify.annotations.NullMarked;
