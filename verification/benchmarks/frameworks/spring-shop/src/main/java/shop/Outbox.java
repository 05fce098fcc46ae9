package shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.PreDestroy;

import org.springframework.amqp.core.MessageBuilder;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import tools.jackson.databind.json.JsonMapper;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Stores events in the current transaction, and deletes them when RabbitMQ has confirmed them. */
@Component
@Profile("!catalog")
class Outbox {

    private static final int BATCH = 100;

    private final JdbcTemplate sql;
    private final TransactionTemplate transaction;
    private final RabbitTemplate rabbit;
    private final JsonMapper json;
    private final Semaphore commits = new Semaphore(0);
    private volatile boolean isStopped;

    private record Event(String queue, String id, String body) {}

    Outbox(
            JdbcTemplate sql,
            TransactionTemplate transaction,
            RabbitTemplate rabbit,
            JsonMapper json) {
        this.sql = sql;
        this.transaction = transaction;
        this.rabbit = rabbit;
        this.json = json;
    }

    void publish(String queue, Object event) {
        sql.update(
                "insert into outbox (queue, body) values (?, ?)",
                queue,
                json.writeValueAsString(event));
        TransactionSynchronizationManager.registerSynchronization(
                new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        commits.release();
                    }
                });
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        Thread.startVirtualThread(this::relay);
    }

    @PreDestroy
    void stop() {
        isStopped = true;
    }

    /** Runs after each commit, and every five seconds for the events of other nodes. */
    private void relay() {
        while (!isStopped) {
            try {
                commits.tryAcquire(5, TimeUnit.SECONDS);
                commits.drainPermits();
                if (transaction.execute(_ -> sendBatch()) == BATCH) {
                    commits.release();
                }
            } catch (InterruptedException stopped) {
                return;
            } catch (RuntimeException failure) {
                System.getLogger(Outbox.class.getName())
                        .log(System.Logger.Level.WARNING, "events stay in the outbox", failure);
            }
        }
    }

    private int sendBatch() {
        var events =
                sql.query(
                        """
                        with sent as (delete from outbox where id = any(array(
                            select id from outbox order by id limit %s for update skip locked)) returning *)
                        select queue, event_id, body from sent order by id\
                        """
                                .formatted(BATCH),
                        (row, _) ->
                                new Event(row.getString(1), row.getString(2), row.getString(3)));
        if (!events.isEmpty()) {
            rabbit.invoke(channel -> {
                events.forEach(it ->
                        channel.send(
                                it.queue(),
                                MessageBuilder.withBody(it.body().getBytes(UTF_8))
                                        .setMessageId(it.id())
                                        .build()));
                channel.waitForConfirmsOrDie(5_000);
                return true;
            });
        }
        return events.size();
    }
}
