/** The console's HTTP API: any node asks its peers, and answers for the whole system. */
@NullMarked
package io.doudou.management.console;

import org.jspecify.annotations.NullMarked;
