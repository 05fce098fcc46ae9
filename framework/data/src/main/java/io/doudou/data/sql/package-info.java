/** Scans and runs SQL, for this module and the command line. */
@NullMarked
package io.doudou.data.sql;

import org.jspecify.annotations.NullMarked;
