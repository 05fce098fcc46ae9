/**
 * What other programs and stored data depend on, and whether two versions of it understand each
 * other. Start with {@link io.doudou.contract.Contract} and {@link io.doudou.contract.Comparison}.
 * Only Doudou's own modules use this package.
 */
@NullMarked
package io.doudou.contract;

import org.jspecify.annotations.NullMarked;
