package io.doudou.app;

import static io.doudou.http.Codecs.INT;
import static io.doudou.http.Codecs.TEXT;

import io.doudou.http.Input;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.stream.Source;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** Streaming handlers and sources of values that several tests need. */
public final class Streams {
    private Streams() {}

    /** Streams the numbers from 1 to the one in the body. */
    public static Response count(Request request) {
        var to = Procedures.body(request, "to", INT);
        return Response.items(
                request, INT, Source.of(IntStream.rangeClosed(1, to).boxed().toList()));
    }

    public static Response sum(Request request) {
        var sum = 0;
        for (var number : Input.of(request).items("numbers", INT)) {
            sum += number;
        }
        return Response.json(INT, sum);
    }

    public static Response echo(Request request) {
        return Response.items(request, TEXT, Input.of(request).items("texts", TEXT));
    }

    public static Response chat(Request request) {
        var texts = Input.of(request).items("texts", TEXT);
        return Response.items(request, TEXT, texts.map(text -> "re: " + text));
    }

    /** Streams each text as soon as it is in the queue. An empty text ends the stream. */
    public static Source<String> from(BlockingQueue<String> texts) {
        return Source.from(sink -> {
            for (var text = texts.take(); !text.isEmpty(); text = texts.take()) {
                sink.put(text);
            }
        });
    }

    /** Streams one value, and then stays open and silent. */
    public static <T> Source<T> silentAfter(T value) {
        return Source.from(sink -> {
            sink.put(value);
            new CountDownLatch(1).await();
        });
    }

    /** A source that runs a callback when it has been closed. */
    public record CloseReporting<T>(Source<T> source, Runnable onClose) implements Source<T> {
        @Override
        public T next() {
            return source.next();
        }

        @Override
        public void close() {
            source.close();
            onClose.run();
        }
    }
}
