package io.doudou.gateway.forward;

import io.doudou.fault.Fault;
import io.doudou.fault.GrpcCode;
import io.doudou.http.socket.NodeResponse;

import org.jspecify.annotations.Nullable;

/**
 * Reads the status of a forwarded gRPC call, so that traces and metrics count it as its service
 * does.
 */
final class GrpcOutcome {

    private static final String STATUS = "grpc-status";

    private GrpcOutcome() {}

    /** Null for a success, and while the status has not arrived. */
    static @Nullable Fault fault(NodeResponse response) {
        var late =
                switch (response.content()) {
                    case NodeResponse.Whole whole -> whole.trailers().get(STATUS);
                    case NodeResponse.Flow flow -> flow.trailers().get(STATUS);
                    case NodeResponse.Content _ -> null;
                };
        var code = late != null ? late : response.headers().get(STATUS);
        if (code == null || code.equals("0")) {
            return null;
        }
        int number = code.matches("[0-9]{1,2}") ? Integer.parseInt(code) : 2;
        return new Fault(
                GrpcCode.of(number).status(), "grpc." + number, "The service has ended the call.");
    }
}
