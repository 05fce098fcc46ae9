package io.doudou.data;

import org.jooq.Query;

/** Tasks whose code is in the library's package, for tests outside it. */
public final class LibraryTasks {

    private LibraryTasks() {}

    public static Runnable executing(Query query) {
        return query::execute;
    }
}
