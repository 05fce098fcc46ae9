package io.doudou.http.server;

import io.netty.buffer.ByteBuf;

/** Follows the frames that a WebSocket server sends, to know where one ends (RFC 6455, 5.2). */
final class FrameBounds {

    // How many bytes of the current frame's header have passed, and how many it has.
    private int headerAt;
    private int headerBytes;
    private long length;
    private long payloadLeft;

    /** Notes the next bytes, without consuming them. */
    void pass(ByteBuf bytes) {
        var at = bytes.readerIndex();
        while (at < bytes.writerIndex()) {
            if (payloadLeft > 0) {
                var skipped = (int) Math.min(payloadLeft, bytes.writerIndex() - at);
                payloadLeft -= skipped;
                at += skipped;
            } else {
                header(bytes.getUnsignedByte(at++));
            }
        }
    }

    private void header(int next) {
        headerAt++;
        if (headerAt == 2) {
            var small = next & 0x7f;
            headerBytes = small == 127 ? 10 : small == 126 ? 4 : 2;
            length = small < 126 ? small : 0;
        } else {
            length = length << 8 | next;
        }
        if (headerAt == headerBytes) {
            payloadLeft = length;
            headerAt = 0;
        }
    }

    /** Whether another frame may be sent now. */
    boolean isBetweenFrames() {
        return headerAt == 0 && payloadLeft == 0;
    }
}
