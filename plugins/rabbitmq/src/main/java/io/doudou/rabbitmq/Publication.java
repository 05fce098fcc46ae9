package io.doudou.rabbitmq;

import com.rabbitmq.client.AMQP.BasicProperties;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** An outgoing message whose publisher waits for the confirmation. */
final class Publication {

    private final Route route;
    private final boolean isMandatory;
    private final BasicProperties properties;
    private final byte[] body;
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile @Nullable RuntimeException failure;
    private volatile boolean isReturned;

    /** Whether the server may have it. Guarded by the lock of {@link Publishing}. */
    boolean isSent;

    /**
     * @param isMandatory whether it fails when no queue gets it
     */
    Publication(Route route, boolean isMandatory, BasicProperties properties, byte[] body) {
        this.route = route;
        this.isMandatory = isMandatory;
        this.properties = properties;
        this.body = body;
    }

    Route route() {
        return route;
    }

    boolean isMandatory() {
        return isMandatory;
    }

    BasicProperties properties() {
        return properties;
    }

    byte[] body() {
        return body;
    }

    void confirmed() {
        done.countDown();
    }

    /** The server has no queue for its route. */
    void returned(RuntimeException cause) {
        isReturned = true;
        failed(cause);
    }

    boolean isReturned() {
        return isReturned;
    }

    void failed(RuntimeException cause) {
        failure = cause;
        done.countDown();
    }

    /** Waits for the result; false when there is none in time. */
    boolean await(Duration timeout) throws InterruptedException {
        if (!done.await(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            return false;
        }
        var cause = failure;
        if (cause != null) {
            throw cause;
        }
        return true;
    }
}
