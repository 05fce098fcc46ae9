/**
 * The programs of a system that is packed as one process: their class loaders, and their settings.
 * Only Doudou's own modules use this package.
 */
@NullMarked
package io.doudou.hosted;

import org.jspecify.annotations.NullMarked;
