package io.doudou.data.inbox;

import io.doudou.data.Dialect;

/**
 * The text of the inbox's statements in one dialect.
 *
 * @param insert takes hash, fingerprint, result, lifetime from the last full minute, and format; on
 *     PostgreSQL also the number of a lock, and the seconds that the transaction may idle, unless
 *     the server has a limit
 * @param update takes result and hash
 * @param select takes the hash
 * @param remove takes the hash
 * @param delete takes the time, and the largest number of rows
 */
record InboxSql(
        String insert, String update, String select, String remove, String delete, String now) {

    static final String COLUMNS = "key_hash, fingerprint, result, expires_at, format_version";

    static final long MINUTE = 60_000;

    static InboxSql of(Dialect dialect, String table, int lockSeconds) {
        var values = "?, ?, ?, %1$s - %1$s %% %2$s + ?, ?".formatted(now(dialect), MINUTE);
        return new InboxSql(
                insert(dialect).formatted(table + " (" + COLUMNS + ")", values, lockSeconds),
                "update %s set result = ? where key_hash = ?".formatted(table),
                "select format_version, fingerprint, result, expires_at from %s where key_hash = ?"
                        .formatted(table),
                "delete from %s where key_hash = ?".formatted(table),
                delete(dialect).formatted(table),
                "select " + now(dialect));
    }

    /**
     * An insert that does not wait long for an uncommitted row, and leaves the lock timeout of
     * later statements alone. On PostgreSQL it asks for an advisory lock, which its holder keeps as
     * long as the row's. H2 has a short timeout by default, and SQLite must wait for any writer.
     */
    private static String insert(Dialect dialect) {
        return switch (dialect) {
            case POSTGRES ->
"""
insert into %s select %s where pg_try_advisory_xact_lock(?) and case
    when current_setting('idle_in_transaction_session_timeout') <> '0' then true
    else set_config('idle_in_transaction_session_timeout', ?, true) is not null end
on conflict do nothing\
""";
            case MARIADB ->
                    "set statement innodb_lock_wait_timeout = %3$s for insert ignore into %1$s"
                            + " values (%2$s)";
            case MYSQL -> "insert ignore into %s values (%s)";
            case SQLITE -> "insert into %s values (%s) on conflict do nothing";
            case H2 -> "insert into %s values (%s)";
        };
    }

    private static String delete(Dialect dialect) {
        return switch (dialect) {
            case POSTGRES ->
                    """
                    delete from %1$s where ctid = any(array(
                        select ctid from %1$s where expires_at < ? order by expires_at limit ?
                        for update skip locked))\
                    """;
            case MARIADB, MYSQL ->
                    "delete from %s where expires_at < ? order by expires_at limit ?";
            case SQLITE ->
                    "delete from %1$s where key_hash in (select key_hash from %1$s where expires_at"
                            + " < ? limit ?)";
            case H2 -> "delete from %s where expires_at < ? fetch first ? rows only";
        };
    }

    /** The database's time in Unix milliseconds, so that no node's clock expires a key early. */
    private static String now(Dialect dialect) {
        return switch (dialect) {
            case POSTGRES -> "cast(date_part('epoch', now()) * 1000 as bigint)";
            case H2 -> "cast(extract(epoch from current_timestamp) * 1000 as bigint)";
            case MARIADB, MYSQL -> "floor(unix_timestamp(now(3)) * 1000)";
            case SQLITE -> "cast(unixepoch('subsec') * 1000 as integer)";
        };
    }
}
