/** Describes the model as a contract, and applies the field numbers of a released one. */
@NullMarked
package io.doudou.generator.contract;

import org.jspecify.annotations.NullMarked;
