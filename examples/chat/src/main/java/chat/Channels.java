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
        return Source.from(
                sink -> {
                    var heard = enter(channel);
                    Thread.startVirtualThread(() -> listen(channel, name, messages, heard));
                    try {
                        for (var event = heard.take(); event != LEFT; event = heard.take()) {
                            sink.put(event);
                        }
                    } finally {
                        leave(channel, heard);
                        tell(channel, new Event(name, "has left"));
                    }
                });
    }

    private void listen(
            int channel, String name, Source<Message> messages, BlockingQueue<Event> heard) {
        try (messages) {
            for (var message : messages) {
                tell(channel, new Event(name, message.text()));
            }
        } catch (ServiceException refused) {
            // Tell the sender why the message was rejected, if still connected.
            heard.offer(new Event("", String.valueOf(refused.getMessage())));
        } finally {
            while (!heard.offer(LEFT)) {
                heard.poll();
            }
        }
    }

    // endregion

    /** Adds within {@code compute}, or the last person to leave could remove the set meanwhile. */
    BlockingQueue<Event> enter(int channel) {
        var heard = new ArrayBlockingQueue<Event>(UNREAD_MAX);
        channels.compute(
                channel,
                (_, present) -> {
                    Set<BlockingQueue<Event>> people =
                            present == null ? ConcurrentHashMap.newKeySet() : present;
                    people.add(heard);
                    return people;
                });
        return heard;
    }

    void leave(int channel, BlockingQueue<Event> heard) {
        channels.computeIfPresent(
                channel,
                (_, people) -> {
                    people.remove(heard);
                    return people.isEmpty() ? null : people;
                });
    }

    /** A reader who is too slow misses events. */
    void tell(int channel, Event event) {
        channels.getOrDefault(channel, Set.of()).forEach(heard -> heard.offer(event));
    }

    public static void main(String[] args) {
        Application.from(args).serve(ChatRoutes.of(new Channels())).serve(ChatPage.routes()).run();
    }
}
