package io.doudou.console;

import io.doudou.service.Service;

/** Confirms orders. */
@Service("mail")
interface Mail {

    String getSender();
}
