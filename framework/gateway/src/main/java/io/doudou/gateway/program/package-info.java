/** The classes that are found by name: the main class, and the provider of the options. */
@NullMarked
package io.doudou.gateway.program;

import org.jspecify.annotations.NullMarked;
