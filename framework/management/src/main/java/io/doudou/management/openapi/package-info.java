/** Merges and shows OpenAPI documents, for the management pages and the gateway. */
@NullMarked
package io.doudou.management.openapi;

import org.jspecify.annotations.NullMarked;
