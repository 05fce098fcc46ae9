package micro.pubsub;

import io.doudou.app.Application;

import micro.pubsub.Events.Said;

/**
 * Publishes three events to a lambda and an object, which each get all of them, and to a queue
 * whose two members share them. A receiver acknowledges an event by returning; if it throws, the
 * event is redelivered. With {@code --broker http --registry mdns}, subscribers in other programs
 * get the events too.
 *
 * <pre>{@code
 * java -cp target/example-micro-0.8.0-SNAPSHOT.jar micro.pubsub.PubSub
 * }</pre>
 */
public final class PubSub {
    static void main(String... args) {
        try (var app = Application.from(args)) {
            var member =
                    EventsTopics.of(event -> IO.println("[one in the queue] " + event.text()))
                            .queue("readers");
            app.subscribe(EventsTopics.of(event -> IO.println("[lambda] " + event.text())))
                    .subscribe(EventsTopics.of(new Printer()))
                    .subscribe(member)
                    .subscribe(member)
                    .start();
            var events = EventsTopics.publisher(app.broker());
            for (int id = 1; id <= 3; id++) {
                events.said(new Said(id, "Hello no " + id));
            }
        } // Closing waits until all events are delivered.
    }
}
