package io.doudou.console;

import io.doudou.service.Service;

/** A service with one method for each trouble that an operator meets. */
@Service("stock-of-the-warehouse")
interface Stock {
    int getCount(int shelf);

    String getReport();

    int getInventory();

    int getReserve();
}
