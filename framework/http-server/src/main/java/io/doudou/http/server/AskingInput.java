package io.doudou.http.server;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** A request body that the client is asked for when it is first read. Not thread-safe. */
final class AskingInput extends FilterInputStream {

    private final Runnable ask;
    private boolean hasAsked;

    AskingInput(InputStream body, Runnable ask) {
        super(body);
        this.ask = ask;
    }

    @Override
    public int read() throws IOException {
        askOnce();
        return in.read();
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        askOnce();
        return in.read(into, from, length);
    }

    private void askOnce() {
        if (!hasAsked) {
            hasAsked = true;
            ask.run();
        }
    }
}
