/**
 * What tests and a developer's machine have in place of production's databases and time. Only
 * Doudou's own modules use this package.
 */
@NullMarked
package io.doudou.wiring.local;

import org.jspecify.annotations.NullMarked;
