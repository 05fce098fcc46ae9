package io.doudou.http.dispatch;

import java.io.FilterInputStream;
import java.io.InputStream;

/** A service's stream of values that a proxy passes on. It ends with the caller's login. */
public final class RelayedValues extends FilterInputStream {

    public RelayedValues(InputStream body) {
        super(body);
    }
}
