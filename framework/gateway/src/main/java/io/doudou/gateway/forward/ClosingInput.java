package io.doudou.gateway.forward;

import io.doudou.http.socket.Relay;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The body of a response, whose end also ends the call of the service. */
final class ClosingInput extends FilterInputStream {

    private final Relay relay;

    ClosingInput(InputStream body, Relay relay) {
        super(body);
        this.relay = relay;
    }

    @Override
    public void close() throws IOException {
        try (relay) {
            super.close();
        }
    }
}
