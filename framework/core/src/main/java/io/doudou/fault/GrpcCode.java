package io.doudou.fault;

import io.doudou.api.Api;

/**
 * The error codes of gRPC, and how they relate to faults. A fault's status decides its code; where
 * several codes share a status, the attribute {@code grpcCode} names the less usual one.
 *
 * <pre>{@code
 * throw GrpcCode.ABORTED.fault("stock.changed", "The stock has changed; try again.");
 * }</pre>
 */
@Api
public enum GrpcCode {
    CANCELLED(1, 499),
    UNKNOWN(2, 500),
    INVALID_ARGUMENT(3, 400),
    DEADLINE_EXCEEDED(4, 504),
    NOT_FOUND(5, 404),
    ALREADY_EXISTS(6, 409),
    PERMISSION_DENIED(7, 403),
    RESOURCE_EXHAUSTED(8, 429),
    FAILED_PRECONDITION(9, 412),
    ABORTED(10, 409),
    OUT_OF_RANGE(11, 400),
    UNIMPLEMENTED(12, 501),
    INTERNAL(13, 500),
    UNAVAILABLE(14, 503),
    DATA_LOSS(15, 500),
    UNAUTHENTICATED(16, 401);

    private static final String ATTRIBUTE = "grpcCode";

    private final int number;
    private final int status;

    GrpcCode(int number, int status) {
        this.number = number;
        this.status = status;
    }

    /** The code with this number; {@link #UNKNOWN} if gRPC defines no such error. */
    public static GrpcCode of(int number) {
        var all = values();
        return number >= 1 && number <= all.length ? all[number - 1] : UNKNOWN;
    }

    /** The code with which a fault was received, or would be sent. */
    public static GrpcCode of(Fault fault) {
        var usual = ofStatus(fault.status());
        var named = fault.attributes().get(ATTRIBUTE);
        for (var each : values()) {
            // A fault that got another status since has that status's code.
            if (each.name().equals(named) && ofStatus(each.status) == usual) {
                return each;
            }
        }
        return fault.code().equals("frame.malformed") ? INTERNAL : usual;
    }

    /** The value of {@code grpc-status}. */
    public int number() {
        return number;
    }

    /** The HTTP status of a fault with this code. */
    public int status() {
        return status;
    }

    /** Creates a fault that gRPC callers get with this code, and others with its HTTP status. */
    public Fault fault(String code, String detail) {
        var fault = new Fault(status, code, detail);
        return ofStatus(status) == this ? fault : fault.with(ATTRIBUTE, name());
    }

    /**
     * Creates a fault whose status has only this code, the message, and the details that the method
     * adds.
     */
    public Fault fault(String message) {
        return fault("grpc." + number, message);
    }

    private static GrpcCode ofStatus(int status) {
        return switch (status) {
            case 499 -> CANCELLED;
            case 400, 422 -> INVALID_ARGUMENT;
            case 408, 504 -> DEADLINE_EXCEEDED;
            case 404 -> NOT_FOUND;
            case 409 -> ALREADY_EXISTS;
            case 403 -> PERMISSION_DENIED;
            case 413, 429 -> RESOURCE_EXHAUSTED;
            case 412 -> FAILED_PRECONDITION;
            case 405, 415, 501 -> UNIMPLEMENTED;
            case 500 -> INTERNAL;
            case 502, 503 -> UNAVAILABLE;
            case 401 -> UNAUTHENTICATED;
            default -> UNKNOWN;
        };
    }
}
