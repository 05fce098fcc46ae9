package io.doudou.console;

import io.doudou.service.Service;

/** A service that the storefront knows, and that runs only when a test starts it. */
@Service("advisor")
interface Advisor {

    String getTip();
}
