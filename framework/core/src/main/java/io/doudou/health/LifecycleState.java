package io.doudou.health;

import io.doudou.api.Api;
import io.doudou.api.Experimental;

/** The state of an application. Health probes, the registry and the console all follow it. */
@Api
@Experimental
public enum LifecycleState {
    /** It has not registered its services and opened its subscriptions yet. */
    STARTING,
    /** It wants calls, unless a critical check fails. */
    READY,
    /** It still serves the requests that arrive, but callers should choose other nodes. */
    DRAINING,
    /** All its parts are closed. */
    STOPPED
}
