package io.doudou.broker;

import io.doudou.fault.Answered;
import io.doudou.fault.Fault;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;

import java.util.Set;

/** Recognizes failures that say that a dependency is down, and nothing about the message. */
final class Outages {

    /** By name, because some are in modules that a program need not have. */
    private static final Set<String> EXCEPTIONS =
            Set.of(
                    "io.doudou.data.OutcomeUnknown",
                    "java.net.SocketException",
                    "java.net.SocketTimeoutException",
                    "java.net.UnknownHostException",
                    "java.net.http.HttpTimeoutException",
                    "java.sql.SQLNonTransientConnectionException",
                    "java.sql.SQLRecoverableException",
                    "java.sql.SQLTransientException");

    private static final Set<Integer> STATUSES = Set.of(429, 502, 503, 504);

    /** Causes may form a cycle. */
    private static final int CAUSES_MAX = 16;

    private Outages() {}

    /** Whether a failure or one of its causes is that of a connection or an unavailable server. */
    static boolean isOutage(Throwable failure) {
        var cause = failure;
        for (int i = 0; cause != null && i < CAUSES_MAX; i++, cause = cause.getCause()) {
            if (isUnavailable(cause)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isUnavailable(Throwable failure) {
        return switch (failure) {
            case Unreachable _, Unknown _ -> true;
            case Fault fault -> STATUSES.contains(fault.status());
            case Answered answered when STATUSES.contains(answered.fault().status()) -> true;
            default -> isListed(failure.getClass());
        };
    }

    private static boolean isListed(Class<?> exception) {
        for (var type = exception; type != null; type = type.getSuperclass()) {
            if (EXCEPTIONS.contains(type.getName())) {
                return true;
            }
        }
        return false;
    }
}
