/**
 * The release of Doudou that runs, and the rules that depend on the release of a project. Only
 * Doudou's own modules use this package.
 */
@NullMarked
package io.doudou.release;

import org.jspecify.annotations.NullMarked;
