/** The route table of the gateway, which follows the registry. */
@NullMarked
package io.doudou.gateway.routing;

import org.jspecify.annotations.NullMarked;
