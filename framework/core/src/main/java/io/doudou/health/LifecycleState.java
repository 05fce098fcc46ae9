package io.doudou.health;

import io.doudou.api.Api;

/** The state of an application. Health probes, the registry and the console all follow it. */
@Api
public enum LifecycleState {
    /** It has yet to join its cluster, register its services or open its subscriptions. */
    STARTING,
    /** It wants calls, unless a critical check fails. */
    READY,
    /** It is stopping, or an operator has drained it. It serves requests, but callers avoid it. */
    DRAINING,
    /** All its parts are closed. */
    STOPPED
}
