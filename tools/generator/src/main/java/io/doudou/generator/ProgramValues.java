package io.doudou.generator;

import java.util.List;
import java.util.function.Function;

import javax.lang.model.element.ExecutableElement;

/** The values that the methods of a compilation pass to each other. */
final class ProgramValues {

    private final Facts<Call> calls = new Facts<>();
    private final Facts<Result> results = new Facts<>();

    /**
     * @param owner the code that makes the call
     */
    record Call(Object owner, Value receiver, List<Value> arguments) {

        private Value argument(int index) {
            return index < arguments.size() ? arguments.get(index) : Value.UNKNOWN;
        }
    }

    private record Result(ExecutableElement implementation, Value value) {}

    void addCall(ExecutableElement method, Call call) {
        calls.add(method, call);
    }

    void addResult(ExecutableElement method, Value value) {
        results.add(method, new Result(method, value));
    }

    void addOverride(ExecutableElement method, ExecutableElement overridden) {
        calls.link(overridden, method);
        results.link(method, overridden);
    }

    Value resultOf(ExecutableElement method, Call call) {
        return trail ->
                results.forEach(
                        method, it -> trail.into(it.implementation(), call).follow(it.value()));
    }

    Value parameterOf(ExecutableElement method, int index) {
        return inputOf(method, call -> call.argument(index));
    }

    Value receiverOf(ExecutableElement method) {
        return inputOf(method, Call::receiver);
    }

    /** A helper's result depends on the one call that wants it, and not on its other callers. */
    private Value inputOf(ExecutableElement method, Function<Call, Value> input) {
        return trail -> {
            if (trail.frames().isEmpty()) {
                calls.forEach(
                        method,
                        it -> trail.whenRepeated(it.owner(), () -> trail.follow(input.apply(it))));
            } else {
                trail.callOf(method).map(input).ifPresent(trail.outOfCall()::follow);
            }
        };
    }
}
