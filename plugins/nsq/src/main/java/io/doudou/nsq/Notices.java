package io.doudou.nsq;

import io.doudou.broker.Message;
import io.doudou.fault.Unreachable;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Tells a program, once each, what NSQ cannot give it. Thread-safe. */
final class Notices {

    private static final Logger LOG = System.getLogger(NsqBroker.class.getName());

    private final WarnOnce told = new WarnOnce();

    void ofOrder() {
        LOG.log(Level.INFO, "NSQ keeps no order of events, not even within a @Key");
    }

    void ofKey(String topic, Message message) {
        if (message.key().isPresent() && told.isDue(topic)) {
            LOG.log(
                    Level.WARNING,
                    "the events of {0} have keys, but NSQ may deliver those of one key in any"
                        + " order, and to several nodes at once; if that matters, choose a broker"
                        + " such as redis or kafka",
                    topic);
        }
    }

    /** For a server that a queue or an outbox relies on. */
    void ofMemory(Nsqd server) {
        if (!told.isDue(server.toString())) {
            return;
        }
        try {
            var size = server.memoryQueueSize();
            if (!size.equals("0")) {
                LOG.log(
                        Level.WARNING,
                        "{0} holds up to {1} events of each queue only in memory, and loses them if"
                                + " it crashes; start it with --mem-queue-size=0 to lose fewer",
                        server,
                        size);
            }
        } catch (Unreachable untold) {
            LOG.log(
                    Level.WARNING,
                    "{0} does not tell whether it holds events only in memory: {1}",
                    server,
                    untold.getMessage());
        }
    }
}
