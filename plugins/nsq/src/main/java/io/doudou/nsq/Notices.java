package io.doudou.nsq;

import io.doudou.broker.Message;
import io.doudou.fault.Unreachable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tells a program, once each, what NSQ cannot give it. Thread-safe. */
final class Notices {

    private static final Logger LOG = System.getLogger(NsqBroker.class.getName());
    private static final int TOLD_MAX = 1000;

    private final Set<String> told = ConcurrentHashMap.newKeySet();

    void ofOrder() {
        LOG.log(Level.INFO, "NSQ keeps no order of events, not even within a @Key");
    }

    void ofKey(String topic, Message message) {
        if (!told.contains(topic) && message.key().isPresent() && isNew(topic)) {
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
        if (!isNew(server.toString())) {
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

    private boolean isNew(String subject) {
        return told.size() < TOLD_MAX && told.add(subject);
    }
}
