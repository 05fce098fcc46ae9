package io.doudou.gateway.forward;

import io.doudou.call.HeaderList;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.Response;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.ProtocolRequest;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.Percent;
import io.doudou.protocol.ProblemReader;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * A gRPC call as the gateway's server sees it: it has a deadline, and the gateway's own errors are
 * sent as a gRPC status.
 */
record GrpcCall(Endpoint endpoint, HeaderList headers) implements ProtocolRequest {

    private static final Pattern TIMEOUT = Pattern.compile("([0-9]{1,8})([HMSmun])");
    private static final String UNITS = "HMSmun";
    private static final List<TimeUnit> TIME_UNITS =
            List.of(
                    TimeUnit.HOURS,
                    TimeUnit.MINUTES,
                    TimeUnit.SECONDS,
                    TimeUnit.MILLISECONDS,
                    TimeUnit.MICROSECONDS,
                    TimeUnit.NANOSECONDS);

    /** Empty for an invalid timeout, too, which the service refuses. */
    @Override
    public OptionalLong timeoutNanos() {
        var timeout = TIMEOUT.matcher(String.valueOf(headers.get("grpc-timeout")));
        if (!timeout.matches()) {
            return OptionalLong.empty();
        }
        var unit = TIME_UNITS.get(UNITS.indexOf(timeout.group(2)));
        return OptionalLong.of(unit.toNanos(Long.parseLong(timeout.group(1))));
    }

    @Override
    public Response refused(Response problem) {
        var document = problem.body() instanceof Body.Bytes bytes ? bytes.content() : new byte[0];
        var code = Math.max(400, problem.status());
        var fault =
                ProblemReader.fault(code, document)
                        .orElseGet(() -> new Fault(code, "http." + code, ""));
        var all = FieldList.of(problem.headers()).copy();
        all.set(HeaderNames.CONTENT_TYPE, Kind.GRPC_TYPE);
        var status = status(fault);
        for (int i = 0; i < status.count(); i++) {
            all.set(status.name(i), status.value(i));
        }
        return Response.of(200, all, Response.NO_BODY);
    }

    /** The trailers of a call that ends with a fault of the gateway. */
    static HeaderList status(Fault fault) {
        return HeaderList.of(
                "grpc-status",
                Integer.toString(code(fault.status())),
                "grpc-message",
                Percent.encode(fault.detail()));
    }

    private static int code(int httpStatus) {
        return switch (httpStatus) {
            case 499 -> 1;
            case 400, 422 -> 3;
            case 408, 504 -> 4;
            case 403 -> 7;
            case 413, 429 -> 8;
            case 404, 405, 415, 501 -> 12;
            case 500, 508 -> 13;
            case 502, 503 -> 14;
            case 401 -> 16;
            default -> 2;
        };
    }
}
