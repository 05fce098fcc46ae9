package io.doudou.outgoing;

import io.doudou.option.Option;

/**
 * The settings of all outgoing HTTP. {@code ClientOptions} and {@code SystemOptions} describe them.
 */
public final class OutgoingOptions {

    public static final Option<String> TRUST = Option.text("GDD_CLIENT_TRUST", "");

    public static final Option<String> PROXY =
            Option.text("GDD_CLIENT_PROXY", "")
                    .where(
                            ForwardProxy::isChoice,
                            "none, host:port or http://user:password@host:port")
                    .secret();

    public static final Option<String> PROXY_EXCEPT =
            Option.text("GDD_CLIENT_PROXY_EXCEPT", "localhost,127.*,::1");

    public static final Option<String> TLS_NAMES = Option.text("GDD_SYSTEM_TLS_NAMES", "");

    private OutgoingOptions() {}
}
