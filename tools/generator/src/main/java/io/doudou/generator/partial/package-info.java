/** Keeps generated code current when an IDE compiles only the files that have changed. */
@NullMarked
package io.doudou.generator.partial;

import org.jspecify.annotations.NullMarked;
