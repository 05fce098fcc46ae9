package io.doudou.broker;

import io.doudou.api.Experimental;
import io.doudou.api.Spi;

/** The result of {@link Broker#publishToQueues}: whether the sender may delete its own copy. */
@Spi
@Experimental
public enum Handover {
    /** At least one queue or subscription has the message. */
    QUEUED,
    /** The topic has neither, and the broker has not kept the message. */
    NO_QUEUE,
    /** The broker has accepted the message, and cannot tell whether a queue gets it. */
    UNCONFIRMED
}
