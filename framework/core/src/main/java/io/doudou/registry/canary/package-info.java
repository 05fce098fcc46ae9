/** The mark by which a node tells its callers that it is a canary. */
@NullMarked
package io.doudou.registry.canary;

import org.jspecify.annotations.NullMarked;
