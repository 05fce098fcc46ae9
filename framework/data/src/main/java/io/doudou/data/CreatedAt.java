package io.doudou.data;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the component that a DAO sets to the time of the row's insert. Updates leave it.
 *
 * <p>Its type is {@code Instant}, {@code OffsetDateTime}, {@code ZonedDateTime}, or {@code
 * LocalDateTime} in the JVM's time zone. The record's own value is ignored, and may be null. The
 * time is that of {@link Database#useClock}.
 */
@Api
@Documented
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.CLASS)
public @interface CreatedAt {}
