/** Makes the port of an application the public port of a gateway. */
@NullMarked
package io.doudou.gateway.port;

import org.jspecify.annotations.NullMarked;
