package io.doudou.console;

import io.doudou.service.Service;

/** What customers call. */
@Service("storefront")
interface Storefront {

    String getBook(long id);

    String getSearch(String words);

    String getAdvice();

    long postCheckout(long book, String card);
}
