package io.doudou.call;

import io.doudou.work.Work;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;

/**
 * The metadata of a {@link CallScope}, and its link to the work that it shows. A released record
 * cannot gain a component, and programs build scopes from the components of another.
 */
final class ScopeMetadata extends AbstractMap<String, String> {

    private final Map<String, String> entries;
    private final Work work;

    /**
     * @param entries immutable, and without credentials
     */
    ScopeMetadata(Map<String, String> entries, Work work) {
        this.entries = entries;
        this.work = work;
    }

    static Work workOf(CallScope scope) {
        return scope.metadata() instanceof ScopeMetadata linked ? linked.work : Work.NONE;
    }

    static Map<String, String> entriesOf(CallScope scope) {
        return scope.metadata() instanceof ScopeMetadata linked ? linked.entries : scope.metadata();
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return entries.entrySet();
    }

    @Override
    public int size() {
        return entries.size();
    }

    @Override
    public boolean containsKey(Object key) {
        return entries.containsKey(key);
    }

    @Override
    @SuppressWarnings("NullAway") // Returns null for a missing key, like any map.
    public String get(Object key) {
        return entries.get(key);
    }
}
