/** Keeps a warning from filling the log. */
@NullMarked
package io.doudou.warning;

import org.jspecify.annotations.NullMarked;
