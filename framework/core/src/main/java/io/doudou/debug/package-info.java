/** How {@code doudou run} passes its settings to a service that an IDE starts. */
@NullMarked
package io.doudou.debug;

import org.jspecify.annotations.NullMarked;
