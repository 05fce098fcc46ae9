package io.doudou.console;

import io.doudou.service.Service;

/** Books payments; three services away from the storefront. */
@Service("ledger")
interface Ledger {

    long postEntry(String card);
}
