package io.doudou.data;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the values of a converted column that the program wrote in their stored form.
 *
 * <p>Beside a decimal in cents, jOOQ turns the 2 of {@code mul(2)} into 0.02, which is bound as 2
 * again. It binds {@code mul(new BigDecimal("0.02"))} as 2 too, so only the identity of the value
 * tells which was meant. Thread-safe.
 */
final class StoredForms {

    private final Set<Entry> entries = ConcurrentHashMap.newKeySet();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    <T> T add(T value) {
        for (Reference<?> each; (each = collected.poll()) != null; ) {
            entries.remove(each);
        }
        entries.add(new Entry(value, collected));
        return value;
    }

    boolean contains(Object value) {
        return entries.contains(new Entry(value, new ReferenceQueue<>()));
    }

    private static final class Entry extends WeakReference<Object> {
        private final int hash;

        Entry(Object value, ReferenceQueue<Object> queue) {
            super(value, queue);
            this.hash = System.identityHashCode(value);
        }

        @Override
        public boolean equals(Object other) {
            return this == other
                    || (other instanceof Entry entry && !refersTo(null) && refersTo(entry.get()));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
