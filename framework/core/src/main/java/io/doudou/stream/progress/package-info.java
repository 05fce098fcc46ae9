/** Tells the owners of scarce resources whether a response waits for its client. */
@NullMarked
package io.doudou.stream.progress;

import org.jspecify.annotations.NullMarked;
