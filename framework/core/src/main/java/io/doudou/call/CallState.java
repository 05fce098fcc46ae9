package io.doudou.call;

import io.doudou.work.Handover;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Objects;

/** The parts of a {@link Work} that a {@link CallScope} shows beside its components. */
final class CallState {

    private static final Work.Key<CallState> KEY = new Work.Key<>();
    private static final CallState NONE = new CallState(null, Attribution.NONE, null);

    /** The last scope that was bound, for request id, deadline, trace and metadata. */
    private static final Work.Key<CallScope> BOUND = new Work.Key<>();

    private final @Nullable Caller caller;
    private final Attribution attribution;

    // Set before the handler of a request can pass its work to other threads.
    private @Nullable RecordedStep step;

    private CallState(
            @Nullable Caller caller, Attribution attribution, @Nullable RecordedStep step) {

        this.caller = caller;
        this.attribution = attribution;
        this.step = step;
    }

    static CallState of(CallScope scope) {
        var state = ScopeMetadata.workOf(scope).get(KEY);
        return state == null ? NONE : state;
    }

    static CallScope view(Work work) {
        var bound = Objects.requireNonNullElse(work.get(BOUND), CallScope.NONE);
        return ScopeMetadata.workOf(bound).differsOnlyIn(BOUND, work)
                ? bound
                : view(bound, work.with(BOUND, null));
    }

    private static CallScope view(CallScope scope, Work work) {
        return copy(scope, new ScopeMetadata(ScopeMetadata.entriesOf(scope), work));
    }

    /**
     * The work that this thread has while the scope is bound. A thread that has work keeps its own
     * transactions, and any other one takes over from the thread of the scope.
     */
    static Work workFor(CallScope scope) {
        var own = Work.current();
        var shown = ScopeMetadata.workOf(scope);
        var base = own.isEmpty() ? DetachedTasks.marked(shown.handOver(Handover.SCOPE)) : own;
        var state = shown.get(KEY);
        return state == null
                ? base.with(KEY, null).with(BOUND, scope)
                : base.with(KEY, state, BOUND, scope);
    }

    /** Returns the scope with the caller, attribution and step of this state. */
    CallScope in(CallScope scope) {
        return view(scope, ScopeMetadata.workOf(scope).with(KEY, this));
    }

    static CallScope copy(CallScope scope, Map<String, String> metadata) {
        return new CallScope(
                scope.requestId(),
                scope.deadlineNanos(),
                scope.traceParent(),
                scope.traceState(),
                metadata);
    }

    CallState with(Caller other) {
        return new CallState(other, attribution.afterChange(caller(), other), step);
    }

    CallState with(Attribution other) {
        return new CallState(caller, other, step);
    }

    CallState with(RecordedStep other) {
        return new CallState(caller, attribution, other);
    }

    boolean adopt(RecordedStep first) {
        if (caller == null || step != null) {
            return false;
        }
        step = first;
        return true;
    }

    boolean hasCaller() {
        return caller != null;
    }

    Caller caller() {
        return caller == null ? Caller.UNKNOWN : caller;
    }

    Attribution attribution() {
        return attribution;
    }

    @Nullable RecordedStep step() {
        return step;
    }
}
