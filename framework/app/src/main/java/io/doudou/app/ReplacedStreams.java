package io.doudou.app;

import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.Response;
import io.doudou.http.items.ItemStream;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ends the streams of values that an application has open when newer code replaces it. Their
 * connections outlive it, and would never get another value. Thread-safe.
 */
final class ReplacedStreams {
    private final Set<Watched<?>> open = ConcurrentHashMap.newKeySet();
    private volatile boolean isReplaced;

    Response watch(Response response) {
        return response.body() instanceof Body.Stream stream
                        && stream.content() instanceof ItemStream items
                ? response.with(new Body.Stream(stream.size(), items.withSource(this::watched)))
                : response;
    }

    private <T> Source<T> watched(Source<T> source) {
        var watched = new Watched<>(source);
        open.add(watched);
        return watched;
    }

    void end() {
        isReplaced = true;
        open.forEach(Watched::close);
    }

    private final class Watched<T> implements Source<T> {
        private final Source<T> source;

        Watched(Source<T> source) {
            this.source = source;
        }

        @Override
        public @Nullable T next() {
            requireCurrent();
            try {
                var value = source.next();
                requireCurrent();
                return value;
            } catch (RuntimeException failure) {
                requireCurrent();
                throw failure;
            }
        }

        private void requireCurrent() {
            if (isReplaced) {
                throw new Fault(503, "server.stopping", "The server is shutting down.");
            }
        }

        @Override
        public void close() {
            open.remove(this);
            source.close();
        }
    }
}
