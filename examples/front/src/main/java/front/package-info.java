/** A gateway with a filter of its own. */
@NullMarked
package front;

import org.jspecify.annotations.NullMarked;
