/** What {@code doudou run} and its services agree on, so that a debugger can stop them. */
@NullMarked
package io.doudou.debug;

import org.jspecify.annotations.NullMarked;
