package io.doudou.call;

import io.doudou.api.Internal;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A list of headers, stored as one array of names and values to avoid an object per header. Names
 * are case-insensitive; neither names nor values are validated here. Not thread-safe: modify it
 * only before sharing it with other threads.
 */
@Internal
public class HeaderList {

    private String[] entries;
    private int length;

    /**
     * A bit for the length of each name that was added. Each request is asked for a dozen headers
     * that it lacks, and most of these lookups end here.
     */
    private long nameLengths;

    /** Creates an empty list. */
    public HeaderList() {
        this.entries = new String[16];
    }

    /** Creates a list from alternating names and values. */
    protected HeaderList(String... namesAndValues) {
        this.entries = namesAndValues.clone();
        this.length = namesAndValues.length;
        for (int i = 0; i < length; i += 2) {
            nameLengths |= bitOf(entries[i]);
        }
    }

    /** Creates a copy with spare capacity. */
    protected HeaderList(HeaderList other) {
        this.entries = Arrays.copyOf(other.entries, other.length + 4);
        this.length = other.length;
        this.nameLengths = other.nameLengths;
    }

    /** Creates a list from alternating names and values. */
    public static HeaderList of(String... namesAndValues) {
        return new HeaderList(namesAndValues);
    }

    /** Returns an independent copy with spare capacity. */
    public HeaderList copy() {
        return new HeaderList(this);
    }

    /** Appends a value for {@code name}. */
    public void add(String name, String value) {
        if (length == entries.length) {
            entries = Arrays.copyOf(entries, Math.max(8, 2 * length));
        }
        nameLengths |= bitOf(name);
        entries[length++] = name;
        entries[length++] = value;
    }

    /** Replaces all values of {@code name} with {@code value}. */
    public void set(String name, String value) {
        remove(name);
        add(name, value);
    }

    /** Removes all values of {@code name}. */
    public void remove(String name) {
        if (surelyLacks(name)) {
            return;
        }
        var kept = 0;
        for (int i = 0; i < length; i += 2) {
            if (!entries[i].equalsIgnoreCase(name)) {
                entries[kept] = entries[i];
                entries[kept + 1] = entries[i + 1];
                kept += 2;
            }
        }
        length = kept;
    }

    /** How many headers there are; each value counts. */
    public int count() {
        return length / 2;
    }

    /** The name of a header, as it was received. */
    public String name(int index) {
        return entries[2 * index];
    }

    /** The value of a header. */
    public String value(int index) {
        return entries[2 * index + 1];
    }

    /** The first value, or null; an {@code Optional} would cost an allocation in every request. */
    public @Nullable String get(String name) {
        if (surelyLacks(name)) {
            return null;
        }
        for (int i = 0; i < length; i += 2) {
            if (entries[i].equalsIgnoreCase(name)) {
                return entries[i + 1];
            }
        }
        return null;
    }

    private boolean surelyLacks(String name) {
        return (nameLengths & bitOf(name)) == 0;
    }

    private static long bitOf(String name) {
        return 1L << (name.length() % Long.SIZE);
    }

    /** All values of {@code name}, in their order. */
    public List<String> all(String name) {
        var values = new ArrayList<String>(1);
        for (int i = 0; i < length; i += 2) {
            if (entries[i].equalsIgnoreCase(name)) {
                values.add(entries[i + 1]);
            }
        }
        return values;
    }

    /** The names in lower case, each once. */
    public Set<String> names() {
        var names = new LinkedHashSet<String>();
        for (int i = 0; i < length; i += 2) {
            names.add(entries[i].toLowerCase(Locale.ROOT));
        }
        return names;
    }

    /** Names and values, without credentials: requests end up in logs. */
    @Override
    public String toString() {
        var shown = Arrays.copyOf(entries, length);
        for (int i = 0; i < length; i += 2) {
            if (CallScope.isCredential(entries[i])) {
                shown[i + 1] = "***";
            }
        }
        return Arrays.toString(shown);
    }
}
