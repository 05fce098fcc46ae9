package io.doudou.broker;

import io.doudou.api.Internal;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.util.List;

/** A broker that notes which topics the program has publishers for. */
@Internal
public interface PublisherAware {

    /** Tells a broker of a new publisher, if it wants to know. */
    static void tell(Broker broker, String topic) {
        LentSettings.notePublisher(broker, topic);
        if (broker instanceof PublisherAware aware) {
            aware.notePublisher(topic);
        }
    }

    /** The settings for the names of a broker's topics; empty if it has none. */
    static List<Settings> settingsOf(Broker broker) {
        var lent = LentSettings.of(broker);
        return lent.isEmpty() && broker instanceof PublisherAware aware
                ? aware.nameSettings()
                : lent;
    }

    /** The clock by which the events of a broker become due. */
    static Ticker clockOf(Broker broker) {
        return broker instanceof PublisherAware aware ? aware.clock() : Ticker.system();
    }

    /** The clock of the broker, which a test may advance. */
    default Ticker clock() {
        return Ticker.system();
    }

    /** Called by the thread that creates the publisher. */
    void notePublisher(String topic);

    /** The settings that the names of topics may refer to. */
    default List<Settings> nameSettings() {
        return List.of();
    }
}
