package io.doudou.broker;

/** How one subscription reads the events of other programs. */
record EventReading(MissingValues missing, CloudEventParts parts) {}
