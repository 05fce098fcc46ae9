/** Spring Cloud Gateway, to compare with. */
@NullMarked
package gateway;

import org.jspecify.annotations.NullMarked;
