package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.util.Collection;
import java.util.stream.Collectors;

/**
 * Writes PL/pgSQL that locks several tables which are in use. Taken one by one, the locks deadlock
 * with a transaction that has them in another order, and the server may end that one. This gives
 * all back before the server looks for deadlocks, and tries another order.
 */
final class JointLock {

    private static final int ATTEMPTS_MAX = 300;

    private JointLock() {}

    /** One statement that takes the locks for its transaction, and then runs this one. */
    static String around(Collection<String> tables, String statement) {
        var ddl = new Ddl(Dialect.POSTGRES);
        return """
        do $joint_lock$
        declare
            usual text := current_setting('lock_timeout');
        begin
            set local lock_timeout = '50ms';
            for attempt in 1..%1$s loop
                begin
                    execute (select 'lock table ' || string_agg(name, ', ' order by random())
                        from unnest(array[%2$s]) name);
                    exit;
                exception when lock_not_available or deadlock_detected then
                    if attempt = %1$s then raise; end if;
                    perform pg_sleep(0.1);
                end;
            end loop;
            perform set_config('lock_timeout', usual, true);
            %3$s;
        end $joint_lock$\
        """
                .formatted(
                        ATTEMPTS_MAX,
                        tables.stream()
                                .map(ddl::name)
                                .map(ddl::text)
                                .collect(Collectors.joining(", ")),
                        statement);
    }
}
