package io.doudou.http.topic;

import io.doudou.broker.DirectDelivery.Verdict;

/** What a subscription tells the sender of a message. */
public sealed interface Receipt {

    /** The receipts that need no details. */
    enum Plain implements Receipt {
        DONE,
        /** It is a dead letter in the memory of the subscriber. */
        GIVEN_UP,
        GONE,
        BUSY,
        /** Only a newer member may be able to read the message. */
        LEFT,
        /** A single attempt has not ended yet; its sender asks again. */
        RUNNING
    }

    /** The subscription keeps the message, but is retrying it or an earlier one. */
    record Failing(String reason) implements Receipt {}

    /** A single attempt has failed, and its sender keeps the message. */
    record Failed(Verdict verdict) implements Receipt {}
}
