package io.doudou.gateway;

import io.doudou.service.Errors;
import io.doudou.service.Public;
import io.doudou.service.Service;

/** A service with an error form of its own. */
@Service("menu")
@Errors(GatewayInTestSystemTest.ShopError.class)
interface TeaMenu {
    @Public
    String getTea();
}
