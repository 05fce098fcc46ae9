package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.http.Routes;

/** Puts each service into the encoding that it has chosen, before other features describe it. */
record ChosenEncodings() implements Feature {

    @Override
    public void configure(ServerPlan plan) {
        plan.changeServices(Routes::inChosenEncoding);
    }
}
