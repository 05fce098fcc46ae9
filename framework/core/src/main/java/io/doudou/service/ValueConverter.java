package io.doudou.service;

import io.doudou.api.Api;

/**
 * Lets any class stand for a string, a number, a boolean, a UUID or a time, as {@link ValueType}
 * does for a record. {@link ConvertedBy} says where it applies.
 *
 * <pre>{@code
 * public final class Periods implements ValueConverter<Period, String> {
 *     public String toValue(Period period) { return period.toString(); }
 *     public Period fromValue(String text) { return Period.parse(text); }
 * }
 * }</pre>
 *
 * <p>Generated code creates an instance for each value, with the constructor that has no
 * parameters. Keep costly state in static fields.
 *
 * @param <T> the class
 * @param <V> the type of the value that it stands for
 */
@Api
public interface ValueConverter<T, V> {

    /** The value that is sent and stored; never null. */
    V toValue(T object);

    /**
     * The inverse of {@link #toValue}. Any exception gives a request the status 400.
     *
     * @throws IllegalArgumentException with a message for the caller: "must be a phone number"
     */
    T fromValue(V value);
}
