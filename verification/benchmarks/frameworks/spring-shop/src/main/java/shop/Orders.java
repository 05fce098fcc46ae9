package shop;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Size;

import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.server.ResponseStatusException;

import tools.jackson.databind.json.JsonMapper;

import java.math.BigDecimal;
import java.security.Principal;
import java.util.List;
import java.util.stream.IntStream;

/** Places each order once for its key, and notes its payment. */
@RestController
@Profile("orders")
class Orders {

    record Basket(@Size(min = 1, max = 50) List<@Valid Item> items) {}

    record Item(long productId, @Min(1) @Max(99) int quantity) {}

    record Line(long productId, String name, BigDecimal price, int quantity) {}

    record Order(long id, List<Line> lines, BigDecimal total, String state) {}

    private final JdbcTemplate sql;
    private final TransactionTemplate transaction;
    private final RestClient catalog;
    private final Outbox outbox;
    private final JsonMapper json;

    Orders(
            JdbcTemplate sql,
            TransactionTemplate transaction,
            RestClient.Builder clients,
            @Value("${CATALOG}") String catalog,
            Outbox outbox,
            JsonMapper json) {
        this.sql = sql;
        this.transaction = transaction;
        this.catalog = clients.baseUrl(catalog).build();
        this.outbox = outbox;
        this.json = json;
    }

    /** The prices are read before the transaction, so that it holds no connection meanwhile. */
    @PostMapping(path = "/orders", produces = "application/json")
    String place(
            @Valid @RequestBody Basket basket,
            @RequestHeader("Idempotency-Key") String key,
            Principal customer) {
        var lines = basket.items().stream().map(this::priced).toList();
        var id = customer.getName() + " " + key;
        var request = json.writeValueAsString(basket);
        return transaction.execute(_ -> {
            if (sql.update(
                            "insert into inbox (id, request) values (?, ?) on conflict do"
                                    + " nothing",
                            id,
                            request)
                    == 0) {
                return sql
                        .queryForList(
                                "select response from inbox where id = ? and request = ?",
                                String.class,
                                id,
                                request)
                        .stream()
                        .findFirst()
                        .orElseThrow(() ->
                                new ResponseStatusException(HttpStatus.UNPROCESSABLE_CONTENT));
            }
            var response = json.writeValueAsString(store(customer.getName(), lines));
            sql.update("update inbox set response = ? where id = ?", response, id);
            return response;
        });
    }

    private Line priced(Item item) {
        var product =
                catalog.get()
                        .uri("/products/{id}", item.productId())
                        .retrieve()
                        .body(Shop.Product.class);
        return new Line(product.id(), product.name(), product.price(), item.quantity());
    }

    private Order store(String customer, List<Line> lines) {
        var total =
                lines.stream()
                        .map(it -> it.price().multiply(BigDecimal.valueOf(it.quantity())))
                        .reduce(BigDecimal.ZERO, BigDecimal::add);
        long id =
                sql.queryForObject(
                        "insert into t_order (customer, total, state) values (?, ?, 'PLACED')"
                                + " returning id",
                        Long.class,
                        customer,
                        total);
        sql.batchUpdate(
                "insert into t_order_lines values (?, ?, ?, ?, ?, ?)",
                IntStream.range(0, lines.size()).mapToObj(i -> row(id, i, lines.get(i))).toList());
        outbox.publish("placed", new Shop.OrderPlaced(id, customer, total));
        return new Order(id, lines, total, "PLACED");
    }

    private static Object[] row(long id, int position, Line line) {
        return new Object[] {
            id, position, line.productId(), line.name(), line.price(), line.quantity()
        };
    }

    @RabbitListener(queues = "decided")
    void decided(Message message) {
        var payment = json.readValue(message.getBody(), Shop.Payment.class);
        sql.update(
                "update t_order set state = ? where id = ?",
                payment.approved() ? "PAID" : "DECLINED",
                payment.orderId());
    }
}
