package io.doudou.app;

import static io.doudou.http.Codecs.TEXT;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Publisher;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.testkit.Messaging;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** An application returns its broker itself, and publishers still find the settings. */
@SuppressWarnings("deprecation") // Backbone
class ApplicationBrokerTest {

    @AutoClose private final Backbone backbone = Backbone.inMemory();

    @Test
    void theBrokerIsNotWrappedAndNamesComeFromTheSettings() {
        try (var without = Application.with(Settings.none(), backbone);
                var app = withTopic("prices")) {
            assertThat(app.broker()).isSameAs(without.broker()).isSameAs(backbone.broker());

            assertPublishes(app.broker(), "prices");
        }
    }

    @Test
    void applicationsThatShareABrokerButNotANameMustSayWhoseTheyMean() {
        try (var first = withTopic("prices");
                var second = withTopic("orders")) {
            assertPublishes(first.broker(), "prices");

            assertThatThrownBy(() -> assertPublishes(second.broker(), "orders"))
                    .hasMessageContainingAll("APP_TOPIC differs", "Broker.withSettings(");
            assertPublishes(Broker.withSettings(second.broker(), second.settings()), "orders");
        }
    }

    @Test
    void theSettingsOfAClosedApplicationNoLongerCount() {
        try (var first = withTopic("prices")) {
            assertPublishes(first.broker(), "prices");
        }
        try (var second = withTopic("orders")) {
            assertPublishes(second.broker(), "orders");
        }
    }

    private Application withTopic(String name) {
        return Application.with(Settings.none().with(Option.text("APP_TOPIC", ""), name), backbone);
    }

    private static void assertPublishes(Broker broker, String topic) {
        var publisher = Publisher.json(broker, "${app.topic}", TEXT);
        var received = Messaging.receivedSet(broker, topic, SubscriptionOptions.defaults());
        publisher.publish("tea");
        eventually(() -> received.contains("\"tea\""));
    }
}
