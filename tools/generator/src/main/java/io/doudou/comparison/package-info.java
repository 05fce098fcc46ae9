/**
 * Whether two versions of a contract understand each other, for the compiler and the command line.
 * Start with {@link io.doudou.comparison.Comparison}.
 */
@NullMarked
package io.doudou.comparison;

import org.jspecify.annotations.NullMarked;
