package io.doudou.data.outbox;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/*
 * FanOut takes a dozen round trips for any event. Most need none of its care: they are new, first in
 * their lane, and all queues of their topic have had events. These are moved by the server alone,
 * under the same locks, so nodes of earlier releases may work beside this one.
 *
 * The queues are locked in a statement of their own, because the next must see the deliveries that
 * were committed while it waited. It hands their ids on in a variable of the transaction.
 */

/**
 * Moves ordinary events from the outbox to their queues in one round trip to PostgreSQL.
 * Thread-safe.
 */
final class QuickMove {

    private static final int ROWS_MAX = 200;

    private static final String SQL =
"""
select set_config('doudou.queues', array(
    select id from doudou_outbox_queue
    where used <> 0 and topic = any(?::text[]) and topic = any(array(
        select topic from doudou_outbox where %1$s order by id limit %2$s))
    order by id for update)::text, true);
with locked as (select unnest(current_setting('doudou.queues')::bigint[]) as id),
queues as materialized (
    select id, topic, id in (select id from locked) as is_locked from doudou_outbox_queue
    union all
    select id, topic, false from unnest(?::bigint[], ?::text[]) as expected(id, topic)
    where id not in (select id from locked)),
due as materialized (select id from doudou_outbox where %1$s order by id limit %2$s),
moved as (
    delete from doudou_outbox where id = any(array(
        select id from doudou_outbox o
        where id = any(array(select id from due)) and %1$s and failure = ?
        and topic = any(array(select topic from queues where is_locked))
        and topic <> all(array(select topic from queues where not is_locked))
        and (event_key = '' or (
            select 1 from doudou_outbox e
            where e.topic = o.topic and e.event_key between o.event_key and o.event_key and e.id < o.id
            order by e.event_key desc, e.id desc limit 1) is null)
        for update skip locked))
    returning id, topic, event_key, message),
added as (
    insert into doudou_outbox_delivery (queue_id, event_key, message, token, state, published_at,
        due_at, attempts, unanswered, spent, outage, failure)
    select q.id, m.event_key, m.message, gen_random_uuid()::text,
        case when m.event_key <> '' and (
            select 1 from doudou_outbox_delivery d
            where d.queue_id = q.id and d.event_key between m.event_key and m.event_key
            order by d.event_key desc, d.id desc limit 1) is not null then %3$s else %4$s end,
        ?, ?, 0, 0, 0, 0, ''
    from moved m join queues q on q.topic = m.topic order by m.id
    returning queue_id)
select (select count(*) from due), (select count(*) from moved), q.topic, q.name
from (select 1) as one left join doudou_outbox_queue q on q.id = any(array(select queue_id from added))\
"""
                    .formatted("CONDITION", ROWS_MAX, DeliveryTable.PARKED, DeliveryTable.READY);

    private final Script script;

    /** The latest condition, and its script. */
    private volatile Map.Entry<String, String> latest = Map.entry("", "");

    QuickMove(Script script) {
        this.script = script;
    }

    boolean isUsable() {
        return script.isUsable();
    }

    /**
     * @param due the number of events that this process could have taken, up to a limit
     * @param queues those that have got events
     */
    record Result(int due, int moved, List<QueueName> queues) {

        /** Whether events are left that need {@link FanOut}. */
        boolean hasOthers() {
            return moved < due;
        }

        boolean mayHaveMore() {
            return due == ROWS_MAX;
        }
    }

    /**
     * @param present the queues that each of these topics must have; other topics stay
     */
    Result run(Selection due, Map<String, List<QueueName>> present, Instant now) {
        var expected = present.values().stream().flatMap(List::stream).toList();
        var parameters = new ArrayList<Object>();
        parameters.add(Script.array(present.keySet().stream()));
        parameters.addAll(due.parameters());
        parameters.add(Script.array(expected.stream().map(QueueName::id)));
        parameters.add(Script.array(expected.stream().map(QueueName::topic)));
        parameters.addAll(due.parameters());
        parameters.addAll(due.parameters());
        parameters.addAll(List.of(FailureColumn.OWNED, now.toEpochMilli(), now.toEpochMilli()));

        var rows = script.run(text(due.condition()), QuickMove::result, parameters);
        return new Result(
                rows.getFirst().due(),
                rows.getFirst().moved(),
                rows.stream().flatMap(it -> it.queues().stream()).toList());
    }

    private String text(String condition) {
        var known = latest;
        if (!known.getKey().equals(condition)) {
            known =
                    Map.entry(
                            condition,
                            script.around(
                                    SQL.replace("CONDITION", script.sql().quoted(condition))));
            latest = known;
        }
        return known.getValue();
    }

    private static Result result(ResultSet row) throws SQLException {
        var topic = row.getString(3);
        return new Result(
                row.getInt(1),
                row.getInt(2),
                topic == null ? List.of() : List.of(new QueueName(topic, row.getString(4))));
    }
}
