package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a nullable record component that responses never contain, such as a password. Stored JSON
 * keeps it. The compiler reports it in an event, and in a record without its own {@code
 * toString()}. Methods that use such a record are served over HTTP only.
 *
 * <pre>{@code
 * record User(String name, @WriteOnly(required = true) @Nullable String password) {}
 * }</pre>
 */
@Api
@Documented
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.CLASS)
public @interface WriteOnly {

    /** Whether a request without a value is invalid. */
    boolean required() default false;
}
