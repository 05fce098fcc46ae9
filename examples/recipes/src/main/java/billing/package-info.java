/** A billing service with types of its own, webhooks and CSV files. */
@NullMarked
@ConvertedBy(Periods.class)
package billing;

import io.doudou.service.ConvertedBy;

import org.jspecify.annotations.NullMarked;
