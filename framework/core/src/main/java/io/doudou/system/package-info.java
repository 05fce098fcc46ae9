/**
 * The settings that a running program gets from its system of services. Only Doudou's own modules
 * use this package.
 */
@NullMarked
package io.doudou.system;

import org.jspecify.annotations.NullMarked;
