package io.doudou.gateway;

import io.doudou.service.Errors;
import io.doudou.service.Service;

/** Gives a gateway the same error form. */
@Service("gateway")
@Errors(GatewayInTestSystemTest.ShopError.class)
interface DoorErrors {}
