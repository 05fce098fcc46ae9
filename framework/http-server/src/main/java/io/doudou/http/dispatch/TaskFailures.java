package io.doudou.http.dispatch;

import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Responds to the failure of a task that a method has waited for as to the method's own. */
record TaskFailures(Handler method) implements Handler {

    @Override
    public Response handle(Request request) throws Exception {
        try {
            return method.handle(request);
        } catch (CompletionException | ExecutionException wrapper) {
            throw wrapper.getCause() instanceof Exception cause ? cause : wrapper;
        }
    }
}
