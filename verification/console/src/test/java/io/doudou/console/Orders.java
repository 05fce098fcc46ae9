package io.doudou.console;

import io.doudou.service.Service;

/** Has a book paid, and announces the order. */
@Service("orders")
interface Orders {

    long postOrder(long book, String card);
}
