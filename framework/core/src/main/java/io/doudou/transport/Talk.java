package io.doudou.transport;

import io.doudou.api.Internal;
import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * One side of a bidirectional stream over any transport: flow control, buffering and shutdown. A
 * transport creates one for each side, and passes it the frames of the other side.
 *
 * <p>Received messages are acknowledged after half a window, so both sides work in larger batches,
 * and neither waits while both keep pace.
 */
@Internal
public final class Talk implements Conversation {

    /** The flow-control window: the maximum number of messages in flight or unread. */
    public static final int WINDOW_MESSAGES = 256;

    /** The window in bytes; the message that fills it may be of any size. */
    public static final int WINDOW_BYTES = 256 << 10;

    /** Sends frames to the other side. */
    public interface Line {

        /**
         * Sends a frame, in order. Called by several threads.
         *
         * @throws ServiceException when the other side cannot be reached any more
         * @throws IllegalArgumentException when it is too large
         */
        void say(Said frame);

        /** The other side closed, failed or vanished. Called once at most, by any thread. */
        void lost();

        /** The stream has ended. Called once at most. */
        void closed();
    }

    private static final Logger LOG = System.getLogger(Talk.class.getName());

    private final String label;
    private final Line line;
    private final MessageBudget budget;
    private final Ticker ticker;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition readable = lock.newCondition();
    private final Condition writable = lock.newCondition();

    // The state of the other side; guarded by the lock, like everything below.
    private final Queue<Message> unread = new ArrayDeque<>();
    private long unreadBytes;
    private long arrivedCount;
    private long takenCount;
    private long unackedMessages;
    private long unackedBytes;
    private boolean isPeerEnded;

    // The state of this side: the sizes of messages that the other one has not read.
    private final Queue<Integer> inFlight = new ArrayDeque<>();
    private long inFlightBytes;
    private long sentCount;
    private boolean isEndSent;

    private boolean isPeerDone;
    private boolean isProtocolError;
    private boolean closed;
    private long lastFrameNanos;
    private @Nullable ServiceException failure;

    /** Creates one side of a new stream that uses the process-wide memory budget. */
    public Talk(String label, Line line, Ticker ticker) {
        this(label, line, MessageBudget.ofMemory(), ticker);
    }

    /**
     * Creates one side of a new stream.
     *
     * @param label the prefix of error messages: {@code the stream with shop}
     * @param budget limits the unread messages of all streams; a stream that exceeds it fails
     */
    public Talk(String label, Line line, MessageBudget budget, Ticker ticker) {
        this.label = label;
        this.line = line;
        this.budget = budget;
        this.ticker = ticker;
        this.lastFrameNanos = ticker.nanos();
    }

    // Called by the transport.

    /** Handles a frame of the other side. Never blocks. */
    public void heard(Said frame) {
        change(() -> {
            lastFrameNanos = ticker.nanos();
            switch (frame) {
                case Said.Item(var number, var message) -> item(number, message);
                case Said.Taken(var count) -> acknowledged(count);
                case Said.End(var count) -> ended(count);
                case Said.Done(var count) -> {
                    isPeerDone = true;
                    ended(count);
                }
                case Said.Left() -> failed("left");
                case Said.Failed(var reason) -> failed("failed: " + reason);
                case Said.Alive() -> {}
            }
        });
    }

    /** The other side sent an invalid frame, which ends the stream. Never blocks. */
    public void nonsense(String description) {
        change(() -> protocolError(description));
    }

    /** The connection to the other side has failed. Never blocks. */
    public void broken(ServiceException cause) {
        change(() -> fail(cause));
    }

    private void change(Runnable change) {
        boolean isLost;
        lock.lock();
        try {
            var before = failure;
            change.run();
            isLost = before == null && failure != null && !closed;
            readable.signalAll();
            writable.signalAll();
        } finally {
            lock.unlock();
        }
        if (isLost) {
            line.lost();
        }
    }

    /** The transport closes the stream, and the other side is told. Never blocks. */
    public void abandoned(ServiceException cause) {
        sendQuietly(new Said.Left());
        broken(cause);
    }

    /** The time since the last frame of the other side. */
    public Duration silence() {
        lock.lock();
        try {
            return Duration.ofNanos(ticker.nanos() - lastFrameNanos);
        } finally {
            lock.unlock();
        }
    }

    private void item(long number, Message message) {
        if (closed || failure != null) {
            return;
        }
        if (number != arrivedCount + 1 || isPeerEnded) {
            protocolError("sent message " + number + " after message " + arrivedCount);
        } else if (unread.size() >= WINDOW_MESSAGES || unreadBytes >= WINDOW_BYTES) {
            protocolError("sends more than the window allows");
        } else if (!budget.tryTake(message, unread.isEmpty())) {
            LOG.log(Level.WARNING, label + " ends: unread messages take too much memory");
            protocolError("sends more than fits into memory");
        } else {
            arrivedCount = number;
            unread.add(message);
            unreadBytes += message.bodyBytes();
        }
    }

    private void acknowledged(long count) {
        while (!inFlight.isEmpty() && sentCount - inFlight.size() < count) {
            inFlightBytes -= inFlight.remove();
        }
    }

    private void ended(long count) {
        if (count == arrivedCount) {
            isPeerEnded = true;
        } else {
            protocolError(
                    "sent " + count + " messages, of which " + arrivedCount + " have arrived");
        }
    }

    /** Fails the stream; the other side is notified when this side closes. */
    private void protocolError(String description) {
        isProtocolError |= failure == null;
        failed(description);
    }

    private void failed(String description) {
        fail(new Unknown(label + ": the other side " + description));
    }

    /** After the end nothing can fail. */
    private void fail(ServiceException cause) {
        if (failure == null && !(isPeerEnded && (isEndSent || isPeerDone))) {
            failure = cause;
        }
    }

    // Called by the program.

    @Override
    public boolean send(Message message) {
        var item = reserve(message);
        if (item == null) {
            return false;
        }
        try {
            sendFrame(item);
            return true;
        } catch (IllegalArgumentException tooLarge) {
            closeWith(new Said.Failed("a message is too large"));
            throw tooLarge;
        }
    }

    private void sendFrame(Said frame) {
        try {
            line.say(frame);
        } catch (ServiceException unreachable) {
            broken(unreachable);
            throw new Unknown(label + ": " + unreachable.getMessage(), unreachable);
        }
    }

    /** Waits for space, and numbers the message; null when the other side reads no more. */
    private Said.@Nullable Item reserve(Message message) {
        lock.lock();
        try {
            await(
                    writable,
                    () -> hasSpace() || closed || isEndSent || isPeerDone || failure != null);
            requireOpen();
            if (isEndSent) {
                throw new IllegalStateException(label + ": cannot send after end()");
            }
            if (isPeerDone) {
                return null;
            }
            throwFailure();
            var bytes = message.bodyBytes();
            inFlight.add(bytes);
            inFlightBytes += bytes;
            return new Said.Item(++sentCount, message);
        } finally {
            lock.unlock();
        }
    }

    private boolean hasSpace() {
        return inFlight.size() < WINDOW_MESSAGES && inFlightBytes < WINDOW_BYTES;
    }

    @Override
    public void end() {
        Said last;
        lock.lock();
        try {
            requireOpen();
            if (isEndSent || isPeerDone) {
                return;
            }
            throwFailure();
            isEndSent = true;
            last = new Said.End(sentCount);
        } finally {
            lock.unlock();
        }
        sendFrame(last);
    }

    @Override
    public @Nullable Message receive() {
        Message next;
        long toAcknowledge;
        lock.lock();
        try {
            await(readable, () -> !unread.isEmpty() || closed || isPeerEnded || failure != null);
            requireOpen();
            if (unread.isEmpty() && isPeerEnded) {
                return null;
            }
            if (unread.isEmpty()) {
                throwFailure();
            }
            next = unread.remove();
            unreadBytes -= next.bodyBytes();
            budget.giveBack(next);
            toAcknowledge = received(next) ? takenCount : 0;
        } finally {
            lock.unlock();
        }
        if (toAcknowledge > 0) {
            sendQuietly(new Said.Taken(toAcknowledge));
        }
        return next;
    }

    /** Counts a received message; returns whether to acknowledge. */
    private boolean received(Message message) {
        takenCount++;
        unackedMessages++;
        unackedBytes += message.bodyBytes();
        if (isPeerEnded
                || (unackedMessages < WINDOW_MESSAGES / 2 && unackedBytes < WINDOW_BYTES / 2)) {
            return false;
        }
        unackedMessages = 0;
        unackedBytes = 0;
        return true;
    }

    @Override
    public void close() {
        closeWith(new Said.Left());
    }

    /** Runs the handler of a stream until it returns, which ends the stream. Throws nothing. */
    public void answer(Transport.Answerer answerer, Message opening) {
        try {
            answerer.converse(opening, this);
            closeWith(new Said.Done(sentCount()));
        } catch (Throwable failure) {
            // An Error ends this stream only. Exceptions after the other side has gone are a
            // consequence of that.
            LOG.log(isOver() ? Level.DEBUG : Level.ERROR, label + " failed", failure);
            closeWith(new Said.Failed(failure.toString()));
        }
    }

    private boolean isOver() {
        lock.lock();
        try {
            return closed || failure != null;
        } finally {
            lock.unlock();
        }
    }

    private long sentCount() {
        lock.lock();
        try {
            return sentCount;
        } finally {
            lock.unlock();
        }
    }

    private void closeWith(Said last) {
        boolean shouldNotify;
        lock.lock();
        try {
            if (closed) {
                return;
            }
            closed = true;
            shouldNotify =
                    isProtocolError
                            || (failure == null && !(isPeerEnded && isEndSent) && !isPeerDone);
            unread.forEach(budget::giveBack);
            unread.clear();
            readable.signalAll();
            writable.signalAll();
        } finally {
            lock.unlock();
        }
        if (shouldNotify) {
            sendQuietly(last);
        }
        line.closed();
    }

    /** Sends a frame; a failure breaks the stream, but is not thrown. */
    private void sendQuietly(Said frame) {
        try {
            line.say(frame);
        } catch (ServiceException unreachable) {
            broken(unreachable);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException(label + " is closed");
        }
    }

    private void throwFailure() {
        if (failure != null) {
            throw new Unknown(String.valueOf(failure.getMessage()), failure);
        }
    }

    /** Waits for a condition, at most until the current call's deadline. */
    private void await(Condition condition, BooleanSupplier isReady) {
        var left = CallScope.current().remaining(ticker);
        var leftNanos = left.map(Duration::toNanos).orElse(Long.MAX_VALUE);
        try {
            while (!isReady.getAsBoolean()) {
                if (leftNanos <= 0) {
                    throw new Cancelled(label + ": the deadline passed while waiting");
                }
                leftNanos = condition.awaitNanos(leftNanos);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Cancelled(label + ": interrupted", interrupted);
        }
    }
}
