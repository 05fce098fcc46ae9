package io.doudou.gateway.program;

import io.doudou.app.Application;
import io.doudou.app.Extension;
import io.doudou.gateway.GatewayOptions;
import io.doudou.option.Option;

import java.util.List;

/** Makes the gateway's options known to {@code --help} and to the check of settings. */
public final class GatewayExtension implements Extension {

    /** For the service loader. */
    public GatewayExtension() {}

    @Override
    public List<Option<?>> options() {
        return GatewayOptions.ALL;
    }

    @Override
    public void extend(Application application) {
        // The class path alone must not open a port to the public; Gateway.on does that.
    }
}
