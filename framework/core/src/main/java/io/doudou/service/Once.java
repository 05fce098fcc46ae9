package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a call take effect once in the service's database, however often it is sent.
 *
 * <pre>{@code
 * @Once
 * Receipt postPayment(Payment payment);
 * }</pre>
 *
 * <p>The method runs in one transaction, which also stores the call's {@code Idempotency-Key} and
 * its result. A repeat gets that result, and an exception rolls everything back. The typed client
 * makes the key, and retries by itself. The service needs {@code app.use(Inbox.of(database))}.
 *
 * <p>Effects outside that database, such as calls of other services, may still happen twice.
 */
@Api
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface Once {}
