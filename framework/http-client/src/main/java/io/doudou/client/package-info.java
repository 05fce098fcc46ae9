/** Calls services from a program that serves none. */
@NullMarked
package io.doudou.client;

import org.jspecify.annotations.NullMarked;
