package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.util.stream.BaseStream;

/**
 * Refuses a stream as the result of a transaction. Its steps would run after the commit, or never.
 *
 * @param isStrict false if earlier defaults allow such a result
 */
record LazyResults(Connections connections, boolean isStrict) {

    private static final String PROBLEM =
            "this transaction returns a Stream, whose steps would run after the commit, outside of"
                    + " the transaction: end the stream inside it, for example with toList()";

    <T extends @Nullable Object> T checked(T result) {
        if (result instanceof BaseStream<?, ?> stream) {
            if (isStrict) {
                stream.close();
                throw new IllegalStateException(PROBLEM);
            }
            connections
                    .callSiteWarnings()
                    .warn(PROBLEM + " (an error from doudou.defaults 0.7.0 on)");
        }
        return result;
    }
}
