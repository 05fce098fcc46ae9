package io.doudou.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.option.ListedNames;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MisspeltRoutesTest {

    @AutoClose private final LogLines log = new LogLines(ListedNames.class);

    @Test
    void aMisspeltTopicIsNamedOnce() {
        var routes = new Routes("micro", "odrers=shop, BILLS=shop");

        routes.of("orders");
        routes.of("orders");
        routes.toPublish("bills");

        assertThat(log.with("GDD_RABBITMQ_ROUTES lists \"odrers\"")).hasSize(1);
        assertThat(log.with("GDD_RABBITMQ_ROUTES lists \"BILLS\"")).hasSize(1);
    }

    @Test
    void relatedTopicsAreNoMisspellings() {
        var routes = new Routes("micro", "user.created=shop, user.v1=shop");

        routes.of("user.updated");
        routes.of("user.created.dead");
        routes.of("user.v1");
        routes.of("user.v2");

        assertThat(log.with("user.")).isEmpty();
    }
}
