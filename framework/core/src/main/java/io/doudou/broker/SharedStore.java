package io.doudou.broker;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One queue's part of a store whose name the program chose, and which other topics and queues may
 * use too. A dead letter that the server or another program has made belongs to all of them.
 */
record SharedStore(DeadLetterStore store, String topic, Optional<String> queue)
        implements DeadLetterStore {

    @Override
    public void prepare() {
        store.prepare();
    }

    @Override
    public void add(Message deadLetter) {
        store.add(deadLetter);
    }

    @Override
    public long count() {
        var count = new AtomicLong();
        scan(_ -> {
            count.incrementAndGet();
            return Step.KEEP;
        });
        return count.get();
    }

    @Override
    public void scan(Visitor visitor) {
        store.scan(letter -> isOwn(letter) ? visitor.visit(letter) : Step.KEEP);
    }

    private boolean isOwn(Message letter) {
        return letter.header(DeadLetter.ATTEMPTS).isEmpty()
                || (letter.header(DeadLetter.TOPIC).equals(Optional.of(topic))
                        && letter.header(DeadLetter.QUEUE).equals(queue));
    }
}
