package io.doudou.broker;

import io.doudou.api.Internal;

/** A broker that notes which topics the program has publishers for. */
@Internal
public interface PublisherAware {

    /** Tells a broker of a new publisher, if it wants to know. */
    static void tell(Broker broker, String topic) {
        if (broker instanceof PublisherAware aware) {
            aware.notePublisher(topic);
        }
    }

    /** Called by the thread that creates the publisher. */
    void notePublisher(String topic);
}
