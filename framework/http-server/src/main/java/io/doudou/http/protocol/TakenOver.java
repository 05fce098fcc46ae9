package io.doudou.http.protocol;

import io.doudou.call.HeaderList;
import io.doudou.http.Body;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.ProtocolRequest;
import io.doudou.http.loop.WatchedRoute;
import io.doudou.protocol.Head;
import io.doudou.protocol.Reply;
import io.doudou.stream.progress.ResponseProgress;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.util.Optional;

/** A marker body for a response whose call takes over the connection, as in an upgrade. */
public final class TakenOver extends InputStream {

    private static final Optional<MediaType> ANY = Optional.of(MediaType.ANY);

    private final Reply.Takeover takeover;

    /** The call may have begun with the opening request, and holds its connections there. */
    private final @Nullable ResponseProgress progress = ResponseProgress.current();

    TakenOver(Reply.Takeover takeover) {
        this.takeover = takeover;
    }

    /** The takeover in a response; null if it is an ordinary response. */
    public static @Nullable TakenOver of(Response response) {
        return response.body() instanceof Body.Stream stream
                        && stream.content() instanceof TakenOver taken
                ? taken
                : null;
    }

    /** Called when the response can no longer be sent. */
    @Override
    public void close() {
        takeover.abandon();
    }

    @Override
    public int read() {
        return -1;
    }

    /** The call that receives all further bytes of the connection. */
    public ProtocolRequest call(Head opening, WatchedRoute watched) {
        return new Call(takeover, opening, watched, progress);
    }

    private record Call(
            Reply.Takeover takeover,
            Head opening,
            WatchedRoute watched,
            @Nullable ResponseProgress progress)
            implements ProtocolRequest {

        @Override
        public Endpoint endpoint() {
            var route = new Route("", "POST", "", ANY, ANY, this::respond);
            return new Endpoint(route, this::respond, watched, Endpoint.Intake.FRAMES);
        }

        private Response respond(Request request) throws Exception {
            if (progress != null) {
                progress.bind();
            }
            var pieces = takeover.begin(new IncomingRequest(opening, request));
            return Replies.response(new Reply.Streaming(200, HeaderList.of(), pieces));
        }

        @Override
        public boolean detectsDisconnect() {
            return takeover.isWatching();
        }

        /** The response is sent without status line and headers. */
        @Override
        public Response refused(Response problem) {
            var last = takeover.refused(Replies.failed(problem).fault());
            return Response.of(200).with(new Body.Bytes(last));
        }
    }
}
