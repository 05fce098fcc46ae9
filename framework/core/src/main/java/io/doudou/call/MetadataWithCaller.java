package io.doudou.call;

import org.jspecify.annotations.Nullable;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;

/**
 * The metadata map of a {@link CallScope}, with the caller, the attribution and the recorded step
 * attached. Programs build new scopes from the record components of another, for their own threads
 * for example, so these have to travel inside one of the components. As a map, and when sent, it
 * contains only the metadata.
 */
final class MetadataWithCaller extends AbstractMap<String, String> {

    private final Map<String, String> metadata;
    private final @Nullable Caller caller;
    private final Attribution attribution;

    // Set before the handler of a request can pass its scope to other threads.
    private @Nullable RecordedStep step;

    /**
     * @param metadata must not change
     */
    private MetadataWithCaller(
            Map<String, String> metadata,
            @Nullable Caller caller,
            Attribution attribution,
            @Nullable RecordedStep step) {
        this.attribution = attribution;
        this.metadata = metadata;
        this.caller = caller;
        this.step = step;
    }

    static Map<String, String> with(Map<String, String> metadata, Caller caller) {
        var attribution = attributionOf(metadata).afterChange(callerOf(metadata), caller);
        return new MetadataWithCaller(of(metadata), caller, attribution, stepOf(metadata));
    }

    static Map<String, String> with(Map<String, String> metadata, RecordedStep step) {
        var caller = metadata instanceof MetadataWithCaller called ? called.caller : null;
        return new MetadataWithCaller(of(metadata), caller, attributionOf(metadata), step);
    }

    static Map<String, String> with(Map<String, String> metadata, Attribution attribution) {
        var caller = metadata instanceof MetadataWithCaller called ? called.caller : null;
        return new MetadataWithCaller(of(metadata), caller, attribution, stepOf(metadata));
    }

    static Attribution attributionOf(Map<String, String> metadata) {
        return metadata instanceof MetadataWithCaller called
                ? called.attribution
                : Attribution.NONE;
    }

    static boolean adopt(Map<String, String> metadata, RecordedStep step) {
        if (metadata instanceof MetadataWithCaller called && called.step == null) {
            called.step = step;
            return true;
        }
        return false;
    }

    static boolean hasCaller(Map<String, String> metadata) {
        return metadata instanceof MetadataWithCaller called && called.caller != null;
    }

    static @Nullable RecordedStep stepOf(Map<String, String> metadata) {
        return metadata instanceof MetadataWithCaller called ? called.step : null;
    }

    static Caller callerOf(Map<String, String> metadata) {
        return metadata instanceof MetadataWithCaller called && called.caller != null
                ? called.caller
                : Caller.UNKNOWN;
    }

    /** Returns the metadata without what is attached. */
    private static Map<String, String> of(Map<String, String> metadata) {
        return metadata instanceof MetadataWithCaller called ? called.metadata : metadata;
    }

    @Override
    public Set<Entry<String, String>> entrySet() {
        return metadata.entrySet();
    }

    @Override
    public int size() {
        return metadata.size();
    }

    @Override
    public boolean containsKey(Object key) {
        return metadata.containsKey(key);
    }

    @Override
    @SuppressWarnings("NullAway") // Returns null for a missing key, like any map.
    public String get(Object key) {
        return metadata.get(key);
    }
}
