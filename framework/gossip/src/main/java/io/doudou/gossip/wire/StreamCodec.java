package io.doudou.gossip.wire;

import io.doudou.api.Internal;

import java.nio.ByteBuffer;
import java.util.random.RandomGenerator;

/**
 * Encodes messages for TCP connections, and decodes them as they arrive.
 *
 * <p>Only the side that opened the connection writes a label, so the two directions differ. Not
 * thread-safe; its readers share buffers, so they must all run on one thread. Nothing blocks.
 */
@Internal
public final class StreamCodec {

    private final Envelope envelope;
    private final WireLimits limits;
    private final Label label;
    private final Crypt crypt;

    /**
     * @param envelope label, encryption and compression of the cluster
     * @param limits the size limits
     * @param random the source of encryption nonces: a {@link java.security.SecureRandom} except in
     *     simulations
     */
    public StreamCodec(Envelope envelope, WireLimits limits, RandomGenerator random) {
        this.envelope = envelope;
        this.limits = limits;
        this.label = new Label(envelope);
        this.crypt = new Crypt(envelope, random);
    }

    /**
     * Encodes a message of the side that opened the connection.
     *
     * @throws IllegalArgumentException if the message is larger than other members accept
     */
    public byte[] sealRequest(StreamMessage message) {
        var out = new PackWriter();
        out.put(label.header());
        seal(message, out);
        return out.toArray();
    }

    /**
     * Encodes a response.
     *
     * @throws IllegalArgumentException if the message is larger than other members accept
     */
    public byte[] sealReply(StreamMessage message) {
        var out = new PackWriter();
        seal(message, out);
        return out.toArray();
    }

    /** A reader for the message of the side that opened a connection. */
    public StreamReader requestReader() {
        return new StreamReader(envelope, limits, crypt, StreamReader.Side.OPENER);
    }

    /** A reader for the response on a connection. */
    public StreamReader replyReader() {
        return new StreamReader(envelope, limits, crypt, StreamReader.Side.ACCEPTOR);
    }

    private void seal(StreamMessage message, PackWriter out) {
        check(message);
        var content = new PackWriter();
        MessageWriter.stream(message, content);
        if (envelope.compression() == Envelope.Compression.LZW) {
            // On connections memberlist compresses even messages that become longer.
            content = new Compression().compress(content.array(), content.length());
        }
        if (crypt.hasKeys() && envelope.encryption() != Envelope.Encryption.UNDERSTOOD) {
            encrypted(content, out);
        } else {
            out.put(content.array(), 0, content.length());
        }
    }

    private void encrypted(PackWriter content, PackWriter out) {
        int length = Crypt.sealedLength(envelope.encryptionVersion(), content.length());
        atMost(limits.frameBytesMax(), length, "encrypted message");
        var header = frameHeader(length);
        out.put(header);
        crypt.seal(envelope.encryptionVersion(), content.array(), content.length(), header, out);
    }

    private void check(StreamMessage message) {
        switch (message) {
            case PushPull state -> {
                atMost(limits.nodesMax(), state.nodes().size(), "list of members");
                atMost(limits.userStateBytesMax(), state.userState().length(), "user state");
            }
            case UserMessage user ->
                    atMost(limits.userMessageBytesMax(), user.payload().length(), "user message");
            case Ping _, Ack _, ErrorReply _ -> {}
        }
    }

    private static void atMost(int max, int size, String what) {
        if (size > max) {
            throw new IllegalArgumentException(
                    "%s of %s is above the limit of %s".formatted(what, size, max));
        }
    }

    /** The header of an encrypted frame, which is authenticated with it. */
    private static byte[] frameHeader(int length) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put((byte) Type.ENCRYPTED)
                .putInt(length)
                .array();
    }
}
