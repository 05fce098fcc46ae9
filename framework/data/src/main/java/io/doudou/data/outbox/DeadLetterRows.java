package io.doudou.data.outbox;

import static io.doudou.data.outbox.DeliveryTable.DEAD;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** The dead letters of one queue, which stay in the table of deliveries. */
record DeadLetterRows(OutboxSql sql, QueueName queue) implements DeadLetterStore {

    /** How many are in memory at a time. */
    private static final int PAGE = 8;

    private static final String ROWS =
            " from [doudou_outbox_delivery] where [queue_id] = ? and [state] = ?";

    private record Row(long id, long buriedAt, byte[] json) {}

    /** The dead letter of a message; the message itself if the headers would exceed their limit. */
    static Message letter(
            QueueName queue, Message message, int attempts, String reason, Instant now) {
        try {
            var last = new Delivery(queue.topic(), message, attempts);
            return DeadLetter.of(last, queue.queue(), reason).with(DeadLetter.TIME, now.toString());
        } catch (IllegalArgumentException tooLarge) {
            return message;
        }
    }

    @Override
    public void prepare() {}

    @Override
    public void add(Message deadLetter) {
        sql.execute(
                """
                insert into [doudou_outbox_delivery] ([queue_id], [event_key], [message], [token],
                    [state], [published_at], [due_at], [attempts], [unanswered], [spent], [outage],
                    [failure]) values (?, '', ?, ?, ?, 0, 0, 0, 0, 0, 0, '')\
                """,
                queue.id(),
                MessageColumn.write(deadLetter),
                UUID.randomUUID(),
                DEAD);
    }

    @Override
    public long count() {
        return sql.number("select count(*)" + ROWS, queue.id(), DEAD).orElseThrow();
    }

    @Override
    public void scan(Visitor visitor) {
        long lastId =
                sql.number("select coalesce(max([id]), 0)" + ROWS, queue.id(), DEAD).orElseThrow();
        var rows = after(new Row(0, 0, new byte[0]), lastId);
        for (; !rows.isEmpty(); rows = after(rows.getLast(), lastId)) {
            for (var row : rows) {
                var step = visitor.visit(MessageColumn.read(row.json()));
                if (step == Step.STOP) {
                    return;
                }
                if (step == Step.REMOVE) {
                    sql.execute("delete" + ROWS + " and [id] = ?", queue.id(), DEAD, row.id());
                }
            }
        }
    }

    private List<Row> after(Row last, long lastId) {
        var query =
                """
                select [id], [due_at], [message] %s and [id] <= ? and [due_at] >= ?
                    and ([due_at] > ? or [id] > ?) order by %s limit %s\
                """
                        .formatted(
                                ROWS,
                                sql.indexOrder("[queue_id], [state], ", "[due_at], [id]"),
                                PAGE);
        return sql.query(
                query,
                row -> new Row(row.getLong(1), row.getLong(2), row.getBytes(3)),
                queue.id(),
                DEAD,
                lastId,
                last.buriedAt(),
                last.buriedAt(),
                last.id());
    }
}
