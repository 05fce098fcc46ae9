/** The tracing of streamed bodies, which client and server share. */
@NullMarked
package io.doudou.http.span;

import org.jspecify.annotations.NullMarked;
