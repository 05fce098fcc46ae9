/** Passes requests on to services, and their responses back. */
@NullMarked
package io.doudou.gateway.forward;

import org.jspecify.annotations.NullMarked;
