/** Runs and awaits processes in Doudou's own tests. It is not exported, and no API. */
@NullMarked
package io.doudou.testkit.process;

import org.jspecify.annotations.NullMarked;
