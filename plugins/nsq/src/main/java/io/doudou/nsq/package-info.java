/**
 * The broker on NSQ, with its own client of the protocol.
 *
 * <p>Begin with {@code NsqBroker}; the settings are in {@link io.doudou.nsq.option.NsqOptions}.
 */
@NullMarked
package io.doudou.nsq;

import org.jspecify.annotations.NullMarked;
