/** A tea shop: the code of the guides on interfaces, validation, errors, calls and tests. */
@NullMarked
@Shared
package teashop;

import io.doudou.data.Shared;

import org.jspecify.annotations.NullMarked;
