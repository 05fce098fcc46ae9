package io.doudou.http;

import io.doudou.api.Internal;
import io.doudou.call.HeaderList;

import org.jspecify.annotations.Nullable;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * HTTP headers in one array of names and values, with no object per header. Only the creating
 * thread changes it, before other threads see it. Names and values are not validated here.
 */
@Internal
public final class FieldList extends HeaderList implements Headers {

    private @Nullable X509Certificate certificate;

    /** Only the headers of a received request have one. */
    @Nullable RequestEnd end;

    /** The names given to {@code Request.with} and {@code without}, the latest first. */
    @Nullable Decided decided;

    record Decided(String name, @Nullable Decided earlier) {}

    /** Creates an empty list. */
    public FieldList() {}

    private FieldList(String... namesAndValues) {
        super(namesAndValues);
    }

    private FieldList(HeaderList other) {
        super(other);
    }

    /** Creates a list from alternating names and values. */
    public static FieldList of(String... namesAndValues) {
        return new FieldList(namesAndValues);
    }

    /** Converts headers; a {@code FieldList} is returned as it is. */
    public static FieldList of(Headers headers) {
        if (headers instanceof FieldList list) {
            return list;
        }
        var list = new FieldList();
        headers.names().forEach(name -> headers.all(name).forEach(value -> list.add(name, value)));
        return list;
    }

    /** Converts a protocol's headers; a {@code FieldList} is returned as it is. */
    public static FieldList from(HeaderList headers) {
        return headers instanceof FieldList list ? list : new FieldList(headers);
    }

    /** Returns a copy with spare capacity. */
    @Override
    public FieldList copy() {
        var copy = new FieldList((HeaderList) this);
        copy.certificate = certificate;
        copy.end = end;
        copy.decided = decided;
        return copy;
    }

    /** Sets the certificate of the client's connection. */
    public void certify(X509Certificate client) {
        certificate = client;
    }

    /** The certificate of the client, which the server has checked; null when there is none. */
    @Nullable X509Certificate certificate() {
        return certificate;
    }

    @Override
    public Optional<String> first(String name) {
        return Optional.ofNullable(get(name));
    }

    @Override
    public List<String> all(String name) {
        return super.all(name);
    }

    @Override
    public Set<String> names() {
        return super.names();
    }
}
