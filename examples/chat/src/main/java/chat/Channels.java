package chat;

import io.doudou.app.Application;
import io.doudou.fault.ServiceException;
import io.doudou.stream.Source;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the channels of one process in memory. Thread-safe. */
public final class Channels implements Chat {

    private static final int UNREAD_MAX = 100;
    private static final Event LEFT = new Event("", "");

    private final Map<Integer, Set<BlockingQueue<Event>>> channels = new ConcurrentHashMap<>();

    // region: channel
    @Override
    public Source<Event> channel(int channel, String name, Source<Message> messages) {
        return Source.from(sink -> {
            var inbox = enter(channel);
            Thread.startVirtualThread(() -> listen(channel, name, messages, inbox));
            try {
                for (var event = inbox.take(); event != LEFT; event = inbox.take()) {
                    sink.put(event);
                }
            } finally {
                leave(channel, inbox);
                tell(channel, new Event(name, "has left"));
            }
        });
    }

    private void listen(
            int channel, String name, Source<Message> messages, BlockingQueue<Event> inbox) {
        try (messages) {
            for (var message : messages) {
                tell(channel, new Event(name, message.text()));
            }
        } catch (ServiceException refused) {
            // Tell the sender why the message was rejected, if still connected.
            inbox.offer(new Event("", String.valueOf(refused.getMessage())));
        } finally {
            while (!inbox.offer(LEFT)) {
                inbox.poll();
            }
        }
    }

    // endregion

    /** Adds within {@code compute}, or the last person to leave could remove the set meanwhile. */
    BlockingQueue<Event> enter(int channel) {
        var inbox = new ArrayBlockingQueue<Event>(UNREAD_MAX);
        channels.compute(
                channel,
                (_, present) -> {
                    Set<BlockingQueue<Event>> people =
                            present == null ? ConcurrentHashMap.newKeySet() : present;
                    people.add(inbox);
                    return people;
                });
        return inbox;
    }

    void leave(int channel, BlockingQueue<Event> inbox) {
        channels.computeIfPresent(
                channel,
                (_, people) -> {
                    people.remove(inbox);
                    return people.isEmpty() ? null : people;
                });
    }

    /** A reader who is too slow misses events. */
    void tell(int channel, Event event) {
        channels.getOrDefault(channel, Set.of()).forEach(inbox -> inbox.offer(event));
    }

    public static void main(String[] args) {
        Application.from(args).serve(ChatRoutes.of(new Channels())).serve(ChatPage.routes()).run();
    }
}
