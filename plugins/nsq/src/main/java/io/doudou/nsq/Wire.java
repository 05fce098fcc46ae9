package io.doudou.nsq;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Instant;

/** The frames of NSQ's protocol on a socket. One thread reads, and one writes. */
final class Wire {

    /** Keeps a server that is not nsqd from exhausting the memory. */
    private static final int FRAME_BYTES_MAX = 64 << 20;

    private static final int BUFFER_BYTES = 16 << 10;
    private static final int ERROR = 1;
    private static final int MESSAGE = 2;
    private static final int ID_BYTES = 16;
    private static final int MESSAGE_HEAD_BYTES = Long.BYTES + Short.BYTES + ID_BYTES;

    private final DataInputStream in;
    private final OutputStream out;

    sealed interface Frame {}

    record Response(String text, boolean isError) implements Frame {}

    /** A message; its id is unique within a topic of one nsqd. */
    record Arrival(String id, Instant time, byte[] body) implements Frame {}

    Wire(Socket socket) throws IOException {
        this.in =
                new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
        this.out = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
    }

    static byte[] command(String line) {
        return (line + "\n").getBytes(US_ASCII);
    }

    static byte[] command(String line, byte[] body) {
        var head = command(line);
        return ByteBuffer.allocate(head.length + Integer.BYTES + body.length)
                .put(head)
                .putInt(body.length)
                .put(body)
                .array();
    }

    void write(byte[] command) throws IOException {
        out.write(command);
    }

    void flush() throws IOException {
        out.flush();
    }

    /** Sends a command, and returns its response; only while no other thread uses the socket. */
    String ask(byte[] command) throws IOException {
        write(command);
        flush();
        return response();
    }

    String response() throws IOException {
        if (!(read() instanceof Response(var text, var isError))) {
            throw new ProtocolException("a message came in place of a response");
        }
        if (isError) {
            throw new Refusal(text);
        }
        return text;
    }

    Frame read() throws IOException {
        int size = in.readInt() - Integer.BYTES;
        int type = in.readInt();
        if (size < (type == MESSAGE ? MESSAGE_HEAD_BYTES : 0) || size > FRAME_BYTES_MAX) {
            throw new ProtocolException("this is not the TCP port of an nsqd");
        }
        if (type != MESSAGE) {
            return new Response(new String(bytes(size), UTF_8), type == ERROR);
        }
        var time = Instant.EPOCH.plusNanos(in.readLong());
        in.skipNBytes(Short.BYTES);
        var id = new String(bytes(ID_BYTES), US_ASCII);
        return new Arrival(id, time, bytes(size - MESSAGE_HEAD_BYTES));
    }

    private byte[] bytes(int count) throws IOException {
        var bytes = new byte[count];
        in.readFully(bytes);
        return bytes;
    }
}
