package io.doudou.grpc;

import io.doudou.call.HeaderList;
import io.doudou.protocol.GrpcCapture;
import io.doudou.protocol.HttpResponse;
import io.doudou.wellknown.Any;

import java.util.List;

/** Shows the metadata of a node's response to the code that made the call. */
record CapturedResponse(HttpResponse response) implements GrpcCapture.Received {

    @Override
    public HeaderList headers() {
        return isTrailersOnly() ? new HeaderList() : response.headers().copy();
    }

    @Override
    public HeaderList trailers() {
        var trailers = isTrailersOnly() ? response.headers() : response.trailers();
        if (trailers.get(GrpcStatus.STATUS) == null) {
            throw new IllegalStateException(
                    "the trailers have not arrived: read the stream to its end first");
        }
        return trailers.copy();
    }

    @Override
    public List<Any> details() {
        return GrpcStatus.details(trailers());
    }

    private boolean isTrailersOnly() {
        return response.headers().get(GrpcStatus.STATUS) != null;
    }
}
