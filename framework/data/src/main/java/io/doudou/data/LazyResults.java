package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.Optional;
import java.util.stream.BaseStream;

/**
 * Refuses a stream or an iterator as the result of a transaction. Its steps would run after the
 * commit, or never.
 *
 * @param isStrict false if earlier defaults allow such a result
 */
record LazyResults(Connections connections, boolean isStrict) {

    private static final String PROBLEM =
            "this transaction returns a Stream or an Iterator, whose steps would run after the"
                + " commit, outside of the transaction: read it inside, for example with toList()";

    <T extends @Nullable Object> T checked(T result) {
        if (result instanceof Optional<?> optional) {
            optional.ifPresent(this::checked);
        } else if (result instanceof BaseStream || result instanceof Iterator) {
            if (isStrict) {
                if (result instanceof BaseStream<?, ?> stream) {
                    stream.close();
                }
                throw new IllegalStateException(PROBLEM);
            }
            connections
                    .callSiteWarnings()
                    .warn(PROBLEM + " (an error from doudou.defaults 0.7.0 on)");
        }
        return result;
    }
}
