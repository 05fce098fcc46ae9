/** When something may happen: back-off, rate limits, and time limits under a debugger. */
@NullMarked
package io.doudou.time.pace;

import org.jspecify.annotations.NullMarked;
