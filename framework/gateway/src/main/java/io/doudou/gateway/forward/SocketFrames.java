package io.doudou.gateway.forward;

import io.doudou.http.server.TunnelProtocol;
import io.netty.buffer.ByteBuf;

/** Follows the frames that a WebSocket server sends, to know where one ends (RFC 6455, 5.2). */
final class SocketFrames implements TunnelProtocol {

    private static final byte CLOSE_FRAME = (byte) 0x88;
    private static final int GOING_AWAY = 1001;
    private static final int POLICY_VIOLATION = 1008;

    // How many bytes of the current frame's header have passed, and how many it has.
    private int headerAt;
    private int headerBytes;
    private long length;
    private long payloadLeft;

    @Override
    public String name() {
        return "websocket";
    }

    @Override
    public void pass(ByteBuf bytes) {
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

    @Override
    public byte[] closeMessage(Ending ending) {
        var isBetweenFrames = headerAt == 0 && payloadLeft == 0;
        var code =
                switch (ending) {
                    case LOGIN_ENDED -> POLICY_VIOLATION;
                    case SERVER_STOPS -> GOING_AWAY;
                };
        return isBetweenFrames
                ? new byte[] {CLOSE_FRAME, 2, (byte) (code >> 8), (byte) code}
                : new byte[0];
    }
}
