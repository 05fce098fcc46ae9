package io.doudou.console;

import io.doudou.service.Service;

/** The books, in a database. */
@Service("catalog")
interface Catalog {

    String getTitle(long id);

    String getMatch(String words);
}
