package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.protobuf.MicroError;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.ProblemDocument;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of a call, before it is encoded in the caller's format.
 *
 * @param error empty on success
 * @param content the result message, or the problem document of a fault, or empty
 * @param headers further headers of the response
 */
record CallResult(String error, byte[] content, Map<String, String> headers) {

    private static final byte[] EMPTY = new byte[0];

    /** The headers of a failure that tell the caller whether and when to try again. */
    private static final List<String> RETRY_HEADERS = List.of("Retry-After", "X-Load-Shed");

    CallResult(String error, byte[] content) {
        this(error, content, Map.of());
    }

    static CallResult done(byte[] message) {
        return new CallResult("", message);
    }

    static CallResult failed(String error) {
        return new CallResult(error, EMPTY);
    }

    /** Doudou clients find the fault's code in the problem document. */
    static CallResult failed(String service, Fault fault) {
        return failed(service, fault, new ProblemDocument(fault, "/", "").json());
    }

    /** The failure of a stream, in the name of the service that its opening message names. */
    static CallResult failed(HeaderList opening, Fault fault) {
        var service = MicroHeaders.get(opening, MicroHeaders.SERVICE);
        return failed(service == null ? "" : service, fault);
    }

    static CallResult failed(String service, Fault fault, byte[] problem) {
        return new CallResult(MicroError.of(service, fault).json(), problem);
    }

    static CallResult failed(String service, Outcome.Failed failure) {
        var headers = new HashMap<String, String>();
        for (var name : RETRY_HEADERS) {
            var value = failure.headers().get(name);
            if (value != null) {
                headers.put(name, value);
            }
        }
        var error = MicroError.of(service, failure.fault()).json();
        return new CallResult(error, failure.document(), headers);
    }

    boolean isFailed() {
        return !error.isEmpty();
    }
}
