/** Lets a filter see the requests that match no route. */
@NullMarked
package io.doudou.http.unrouted;

import org.jspecify.annotations.NullMarked;
