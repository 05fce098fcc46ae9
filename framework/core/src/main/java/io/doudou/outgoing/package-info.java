/** The trusted certificates and the forward proxy of outgoing connections. */
@NullMarked
package io.doudou.outgoing;

import org.jspecify.annotations.NullMarked;
