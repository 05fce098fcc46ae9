/**
 * Publish and subscribe: the contract of all brokers, its in-memory implementation, and the parts
 * that all implementations share.
 *
 * <p>{@link io.doudou.broker.Broker} is the contract, {@link io.doudou.broker.SubscriptionOptions}
 * are the delivery options of a subscription, and a {@link io.doudou.broker.Dispatcher} applies
 * them. Begin with {@code Broker}.
 */
@NullMarked
package io.doudou.broker;

import org.jspecify.annotations.NullMarked;
