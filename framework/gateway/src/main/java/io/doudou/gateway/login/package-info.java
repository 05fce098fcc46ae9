/** Login at the gateway: the access rules of routes, and the credentials that services get. */
@NullMarked
package io.doudou.gateway.login;

import org.jspecify.annotations.NullMarked;
