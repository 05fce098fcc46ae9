package io.doudou.logging;

import io.doudou.call.CallScope;
import io.doudou.call.TraceParent;
import io.doudou.hosted.ProgramLoader;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The call that a log line belongs to. Immutable.
 *
 * @param requestId empty outside of calls
 * @param traceParent as received; empty when the call is not traced
 * @param caller the name of a caller that has logged in; empty without a login
 * @param program the name of the program that logs; empty unless several share the process
 */
public record LogCall(
        String requestId, Optional<String> traceParent, String caller, String program) {

    static final String PROGRAM = "program";

    /** Called on the thread that logs. */
    public static LogCall of(CallScope scope) {
        return new LogCall(
                scope.requestId(), scope.traceParent(), scope.caller().name(), currentProgram());
    }

    /** A program that has its process to itself loads no class for this. */
    private static String currentProgram() {
        var loader = Thread.currentThread().getContextClassLoader();
        boolean isAlone = ClassLoader.getSystemClassLoader().equals(loader);
        return isAlone ? "" : ProgramLoader.currentProgram();
    }

    /** The call's fields, under the names used in JSON lines and logging libraries. */
    public Map<String, String> fields() {
        var fields = new LinkedHashMap<String, String>();
        if (!program.isEmpty()) {
            fields.put(PROGRAM, program);
        }
        if (!requestId.isEmpty()) {
            fields.put("requestId", requestId);
        }
        traceParent
                .flatMap(TraceParent::parse)
                .ifPresent(parent -> {
                    fields.put("traceId", parent.traceId());
                    fields.put("spanId", parent.spanId());
                });
        if (!caller.isEmpty()) {
            fields.put("caller", caller);
        }
        return fields;
    }
}
