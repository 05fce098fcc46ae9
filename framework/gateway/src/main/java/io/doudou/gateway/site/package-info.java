/** The content that a gateway serves itself: static files and the OpenAPI document. */
@NullMarked
package io.doudou.gateway.site;

import org.jspecify.annotations.NullMarked;
