package io.doudou.data.inbox;

import io.doudou.data.Transaction;

import java.util.concurrent.Callable;

/** Begins and ends the transactions of an inbox. */
interface Boundary {

    /** As {@link io.doudou.data.Database#transaction}. */
    <T> T transaction(Transaction terms, Callable<T> work) throws Exception;
}
