package io.doudou.service;

import io.doudou.api.Api;
import io.doudou.fault.ErrorBody;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Uses a custom record as the body of error responses, instead of problem details (RFC 9457). This
 * also covers unknown paths and other requests that reach no method; for those, the first service
 * in the program with this annotation decides.
 *
 * <p>On the class that calls {@code Gateway.on}, it gives that form to the errors that the gateway
 * writes itself, such as the 401 for a missing token.
 */
@Api
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Errors {

    /** The record. */
    Class<? extends ErrorBody> value();

    /** Its media type. */
    String type() default "application/json";
}
