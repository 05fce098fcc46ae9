package io.doudou.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class MessageQueueTest {

    private static final Message MESSAGE = Message.of("7");

    private final MessageQueue messageQueue = messageQueue(new MessageBudget(1000));
    private final Object first = new Object();
    private final Object last = new Object();

    private static MessageQueue messageQueue(MessageBudget budget) {
        return new MessageQueue(SubscriptionOptions.queue("readers"), budget, Ticker.system());
    }

    @Test
    void pendingMessagesGoToTheLastMemberHoweverLateAnotherOneStops() throws InterruptedException {
        messageQueue.join(first);
        messageQueue.join(last);
        messageQueue.reserve(MESSAGE, 0);
        messageQueue.put(MESSAGE);
        assertThat(messageQueue.leave(first)).isFalse();
        assertThat(messageQueue.leave(last)).isTrue();

        assertThat(messageQueue.dropLeftovers(first)).isEmpty();
        assertThat(messageQueue.take(last)).isPresent();
        assertThat(messageQueue.dropLeftovers(last)).isEmpty();
    }

    @Test
    void messagesGivenBackToAQueueWithoutMembersAreDroppedAndCounted() throws InterruptedException {
        firstTakesAMessageAndBothLeave();
        assertThat(messageQueue.dropLeftovers(last)).isEmpty();

        messageQueue.giveBack(MESSAGE);
        assertThat(messageQueue.dropLeftovers(first)).contains(1);
    }

    @Test
    void theLastMemberWaitsForMessagesThatAnotherOneGivesBack() throws InterruptedException {
        firstTakesAMessageAndBothLeave();
        var taken = new CompletableFuture<Optional<Message>>();
        var taking = Thread.ofVirtual().start(() -> taken.complete(take(last)));
        var end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (taking.getState() != Thread.State.WAITING) {
            assertThat(taken).isNotDone();
            assertThat(System.nanoTime() - end).as("the member begins to wait").isNegative();
            Thread.onSpinWait();
        }
        messageQueue.giveBack(MESSAGE);
        assertThat(taken).succeedsWithin(1, TimeUnit.MINUTES).isEqualTo(Optional.of(MESSAGE));
        messageQueue.finish(MESSAGE);
        assertThat(messageQueue.take(last)).isEmpty();
    }

    private void firstTakesAMessageAndBothLeave() throws InterruptedException {
        messageQueue.join(first);
        messageQueue.join(last);
        messageQueue.reserve(MESSAGE, 0);
        messageQueue.put(MESSAGE);
        messageQueue.take(first);
        messageQueue.leave(first);
        messageQueue.leave(last);
    }

    private Optional<Message> take(Object member) {
        try {
            return messageQueue.take(member);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }

    @Test
    void messagesWaitAsLongAsThereIsMemoryForThem() throws InterruptedException {
        var large = Message.of(new byte[400]);
        messageQueue.join(first);
        for (int i = 0; i < 2; i++) {
            assertThat(messageQueue.reserve(large, now())).isTrue();
            messageQueue.put(large);
        }
        assertThat(messageQueue.reserve(large, now())).isFalse();
        messageQueue.take(first);
        assertThat(messageQueue.reserve(large, now())).isTrue();
    }

    @Test
    void aSlowReceiverLeavesMemoryToTheOthers() throws InterruptedException {
        var budget = new MessageBudget(1000);
        var slow = messageQueue(budget);
        var message = Message.of(new byte[80]);
        while (slow.reserve(message, now())) {
            slow.put(message);
        }
        assertThat(messageQueue(budget).reserve(message, now())).isTrue();
    }

    @Test
    void allBrokersAndTransportsOfAProcessShareOneBudget() {
        assertThat(MessageBudget.ofMemory()).isSameAs(MessageBudget.ofMemory());
    }

    private static long now() {
        return Ticker.system().nanos();
    }
}
