package io.doudou.console;

import io.doudou.data.Database;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A catalog whose search is as slow as a test wants it. Public, because H2 calls it. */
public final class StoredCatalog implements Catalog {

    static final String SEARCH = "select title from books where is_about(title, ?, ?)";

    private final Database database;
    private final AtomicLong searchMillis = new AtomicLong(150);

    StoredCatalog(Database database) {
        this.database = database;
        var sql = database.jooq();
        sql.execute("create table books (id bigint primary key, title varchar(100))");
        sql.execute("insert into books values (1, 'Emma')");
        sql.execute("create alias is_about for '%s.isAbout'".formatted(getClass().getName()));
    }

    /** Runs within the statement. */
    public static boolean isAbout(String title, String words, long millis)
            throws InterruptedException {
        Ticker.system().sleep(Duration.ofMillis(millis));
        return title.contains(words);
    }

    void doubleTimeOfSearch() {
        searchMillis.updateAndGet(millis -> 2 * millis);
    }

    @Override
    public String getTitle(long id) {
        return String.valueOf(
                database.jooq().fetchValue("select title from books where id = ?", id));
    }

    @Override
    public String getMatch(String words) {
        return String.valueOf(database.jooq().fetchValue(SEARCH, words, searchMillis.get()));
    }
}
