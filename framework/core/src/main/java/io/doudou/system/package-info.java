/**
 * The model of a system of services, and the settings that follow from it. Only Doudou's own
 * modules use this package.
 */
@NullMarked
package io.doudou.system;

import org.jspecify.annotations.NullMarked;
