/** The API gateway: one address for the public methods of all services in a registry. */
@NullMarked
package io.doudou.gateway;

import org.jspecify.annotations.NullMarked;
