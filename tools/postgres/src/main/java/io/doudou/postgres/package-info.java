/** Runs PostgreSQL for the commands and for tests. No program uses this package itself. */
@NullMarked
package io.doudou.postgres;

import org.jspecify.annotations.NullMarked;
