/** What several modules must know of a program's tenants. */
@NullMarked
package io.doudou.call.tenant;

import org.jspecify.annotations.NullMarked;
