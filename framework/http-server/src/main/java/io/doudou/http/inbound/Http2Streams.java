package io.doudou.http.inbound;

import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.Http2Connection.Endpoint;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FlowController;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;

/**
 * The stream table of an HTTP/2 server connection: Netty's, with corrections so that invalid or
 * refused HEADERS frames get the right errors. Confined to its event loop.
 */
public final class Http2Streams extends DefaultHttp2Connection {

    private final Client client = new Client(super.remote());
    private int last = -1;

    // Only the latest gap is kept: a client that skips numbers must not fill the memory.
    private int skippedFrom;
    private int skippedTo;

    public Http2Streams() {
        super(true);
    }

    /**
     * The codec treats every id below the last one as a closed stream. A request with a number that
     * the client has skipped is an error of the connection (RFC 9113, 5.1.1). A refused stream has
     * existed, although the codec never created it: its body may be on the way.
     */
    @Override
    public boolean streamMayHaveExisted(int id) {
        return client.isValidStreamId(id) && id <= last && (id < skippedFrom || id > skippedTo);
    }

    @Override
    public Endpoint<Http2RemoteFlowController> remote() {
        return client;
    }

    /** Opens streams for the client, and leaves the rest to the codec. */
    private final class Client implements Endpoint<Http2RemoteFlowController> {

        private final Endpoint<Http2RemoteFlowController> codec;

        Client(Endpoint<Http2RemoteFlowController> codec) {
            this.codec = codec;
        }

        /**
         * Opens a stream. The codec ends it when it has passed on the first HEADERS frame. If the
         * stream began in that state, the codec would count this frame as the trailers, too, and
         * refuse later ones with PROTOCOL_ERROR instead of STREAM_CLOSED (RFC 9113, 5.1).
         */
        @Override
        public Http2Stream createStream(int id, boolean isEnd) throws Http2Exception {
            if (id > last + 2) {
                skippedFrom = last + 2;
                skippedTo = id - 2;
            }
            last = Math.max(last, id);
            return codec.createStream(id, false);
        }

        @Override
        public int incrementAndGetNextStreamId() {
            return codec.incrementAndGetNextStreamId();
        }

        @Override
        public boolean isValidStreamId(int id) {
            return codec.isValidStreamId(id);
        }

        @Override
        public boolean mayHaveCreatedStream(int id) {
            return codec.mayHaveCreatedStream(id);
        }

        @Override
        public boolean created(Http2Stream stream) {
            return codec.created(stream);
        }

        @Override
        public boolean canOpenStream() {
            return codec.canOpenStream();
        }

        @Override
        public Http2Stream reservePushStream(int id, Http2Stream parent) throws Http2Exception {
            return codec.reservePushStream(id, parent);
        }

        @Override
        public boolean isServer() {
            return codec.isServer();
        }

        @Override
        public void allowPushTo(boolean isAllowed) {
            codec.allowPushTo(isAllowed);
        }

        @Override
        public boolean allowPushTo() {
            return codec.allowPushTo();
        }

        @Override
        public int numActiveStreams() {
            return codec.numActiveStreams();
        }

        @Override
        public int maxActiveStreams() {
            return codec.maxActiveStreams();
        }

        @Override
        public void maxActiveStreams(int count) {
            codec.maxActiveStreams(count);
        }

        @Override
        public int lastStreamCreated() {
            return codec.lastStreamCreated();
        }

        @Override
        public int lastStreamKnownByPeer() {
            return codec.lastStreamKnownByPeer();
        }

        @Override
        public Http2RemoteFlowController flowController() {
            return codec.flowController();
        }

        @Override
        public void flowController(Http2RemoteFlowController controller) {
            codec.flowController(controller);
        }

        @Override
        public Endpoint<? extends Http2FlowController> opposite() {
            return codec.opposite();
        }
    }
}
