/**
 * The contract file: what other programs and stored data depend on. Start with {@link
 * io.doudou.contract.Contract}. Only Doudou's own modules use this package.
 */
@NullMarked
package io.doudou.contract;

import org.jspecify.annotations.NullMarked;
