package io.doudou.data;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the {@code String} component that a DAO sets to the {@linkplain
 * io.doudou.call.CallScope#actor actor} of the row's insert. Updates leave it.
 *
 * <p>Without an actor it gets {@code (anonymous)} in a request, and otherwise {@code (program)}.
 * The record's own value is ignored, and may be null.
 */
@Api
@Documented
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.CLASS)
public @interface CreatedBy {}
