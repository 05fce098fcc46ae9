/** A billing service with types of its own, webhooks and CSV files. */
@NullMarked
@ConvertedBy(Periods.class)
@Shared
package billing;

import io.doudou.data.Shared;
import io.doudou.service.ConvertedBy;

import org.jspecify.annotations.NullMarked;
