package io.doudou.stream;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/** The context in which a source was created. Its code runs there, whichever work reads it. */
record CreatorScope(CallScope creator) {

    static CreatorScope current() {
        return new CreatorScope(CallScope.current());
    }

    /** Runs code of the source on the reader's thread. */
    <T extends @Nullable Object> T get(Supplier<T> code) {
        var reader = CallScope.current();
        var scope = forReader(reader);
        return scope == reader ? code.get() : scope.<T, RuntimeException>call(code::get);
    }

    /**
     * The deadline is the reader's, because a stream outlasts its request. A creator that has no
     * caller, such as startup code, leaves that to the reader too.
     */
    CallScope forReader(CallScope reader) {
        if (!creator.hasCaller()) {
            var tenant = Attribution.of(creator).tenant();
            return tenant == null ? reader : Attribution.of(reader).withTenant(tenant).in(reader);
        }
        if (creator.metadata() == reader.metadata()) {
            return reader;
        }
        return new CallScope(
                creator.requestId(),
                reader.deadlineNanos(),
                creator.traceParent(),
                creator.traceState(),
                creator.metadata());
    }
}
