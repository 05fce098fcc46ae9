package io.doudou.app;

import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A filter that counts running requests, so that a stop can wait for them. */
final class InFlight implements Filter {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition idle = lock.newCondition();
    private final ReplacedStreams streams = new ReplacedStreams();
    private int requests; // guarded by the lock

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        add(1);
        try {
            return next.handle(request);
        } finally {
            add(-1);
        }
    }

    private void add(int difference) {
        lock.lock();
        try {
            requests += difference;
            if (requests == 0) {
                idle.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** A filter for the inside of all others, which may hide what a response streams. */
    Filter streams() {
        return (request, next) -> streams.watch(next.handle(request));
    }

    /** Ends the responses that still stream values. */
    void endStreams() {
        streams.end();
    }

    /** Waits until no request runs; false on timeout. */
    boolean awaitIdle(Duration limit) throws InterruptedException {
        var left = limit.toNanos();
        lock.lock();
        try {
            while (requests > 0 && left > 0) {
                left = idle.awaitNanos(left);
            }
            return requests == 0;
        } finally {
            lock.unlock();
        }
    }
}
