package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Generates a class that reads, writes and validates a record as a route does: {@code PaymentJson}
 * for {@code Payment}, in the same package. It also works on a sealed interface of records.
 *
 * <pre>{@code
 * @JsonRecord
 * record Payment(long orderId, @Positive BigDecimal amount) {}
 *
 * Payment payment = PaymentJson.read(body);       // or a Fault with the status 400
 * byte[] json = PaymentJson.write(payment);
 * List<Problem> problems = PaymentJson.validate(payment);
 * Payment imported = PaymentJson.readTexts(line); // a Map<String, String>, as from CSV
 * }</pre>
 */
@Api
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.CLASS)
public @interface JsonRecord {}
