/** Prints the traces of a running system. */
@NullMarked
package io.doudou.cli.trace;

import org.jspecify.annotations.NullMarked;
