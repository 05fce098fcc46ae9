/** The contract by which the module {@code gateway} takes over the port of an application. */
@NullMarked
package io.doudou.app.gateway;

import org.jspecify.annotations.NullMarked;
