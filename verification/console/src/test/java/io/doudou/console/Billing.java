package io.doudou.console;

import io.doudou.service.Service;

/** Charges a card. */
@Service("billing")
interface Billing {

    long postCharge(String card);
}
