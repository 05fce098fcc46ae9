/** When something may happen: back-off and rate limits. */
@NullMarked
package io.doudou.time.pace;

import org.jspecify.annotations.NullMarked;
