package shop;

import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

import tools.jackson.databind.json.JsonMapper;

import java.math.BigDecimal;

/** Decides on the payment of each order once. */
@Component
@Profile("payments")
record Payments(JdbcTemplate sql, TransactionTemplate transaction, Outbox outbox, JsonMapper json) {

    private static final BigDecimal LIMIT = new BigDecimal("500.00");

    @RabbitListener(queues = "placed")
    void pay(Message message) {
        var order = json.readValue(message.getBody(), Shop.OrderPlaced.class);
        var id = message.getMessageProperties().getMessageId();
        transaction.executeWithoutResult(_ -> {
            if (sql.update(
                            "insert into inbox (id, request) values (?, '') on conflict do"
                                    + " nothing",
                            id)
                    == 1) {
                boolean approved = order.total().compareTo(LIMIT) <= 0;
                sql.update(
                        "insert into t_payment values (?, ?, ?, ?)",
                        order.id(),
                        order.customer(),
                        order.total(),
                        approved);
                outbox.publish("decided", new Shop.Payment(order.id(), order.total(), approved));
            }
        });
    }
}
