package io.doudou.call.tenant;

import io.doudou.call.Attribution;
import io.doudou.option.Option;

/**
 * The settings of tenants that a database reads too. {@code AccessOptions} and {@code
 * ApplicationOptions} describe them.
 */
public final class TenantSettings {

    public static final Option<String> CLAIM = Option.text("GDD_LOGIN_TENANT_CLAIM", "");

    public static final Option<String> OF_EARLIER_EVENTS =
            Option.text("GDD_EVENTS_TENANT", "")
                    .notSecret()
                    .where(
                            text -> text.isEmpty() || Attribution.tenantIn(text).isPresent(),
                            "the id of a tenant");

    private TenantSettings() {}
}
