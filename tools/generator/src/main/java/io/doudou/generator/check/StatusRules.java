package io.doudou.generator.check;

import io.doudou.generator.model.Method;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Success;
import io.doudou.generator.model.Type;

import java.util.Optional;

/** Checks that {@code @Status} has a success status that suits the result type. */
final class StatusRules extends Rules {

    @Override
    void check(Service service) {
        for (var method : service.methods()) {
            if (!(service.settings().remote() && isLeftToServer(method))) {
                advice(method).ifPresent(message -> add(method, message));
            }
        }
    }

    /** A third party may redirect, and may send headers with a file or a stream. */
    private static boolean isLeftToServer(Method method) {
        var success = method.success();
        return success.isRedirect()
                || (success.form() == Success.Form.REPLY && success.status() == 0);
    }

    private static Optional<String> advice(Method method) {
        int invalid = method.settings().invalidStatus();
        if (invalid < 400 || invalid > 499) {
            return Optional.of("@Status(invalid = ...) must be 400 to 499");
        }
        var success = method.success();
        var type = method.result().type();
        if (success.form() != Success.Form.PLAIN) {
            boolean isFileOrStream = type instanceof Type.Download || type instanceof Type.StreamOf;
            return success.status() != 0
                    ? Optional.of("the result type sets the status itself: drop @Status")
                    : isFileOrStream
                            ? Optional.of("Created and Reply cannot hold a file or a stream")
                            : Optional.empty();
        }
        if (success.status() == 0) {
            return Optional.empty();
        }
        if (success.status() < 200 || success.status() > 299) {
            return Optional.of("@Status is for successes, 200 to 299: throw a Fault for others");
        }
        if (type instanceof Type.Download || type instanceof Type.StreamOf) {
            return Optional.of("a file or a stream has status 200: drop @Status");
        }
        boolean mayBeAbsent = type instanceof Type.Nothing || method.result().nullable();
        return success.isEmptyWhenAbsent() && !mayBeAbsent
                ? Optional.of("a 204 has no body: write void, or an Optional, which may be empty")
                : Optional.empty();
    }
}
