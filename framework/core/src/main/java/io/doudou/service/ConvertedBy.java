package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the {@link ValueConverter} of a class. On a package, it names those of classes from
 * libraries, for the interfaces and records of that package and of all packages below it.
 *
 * <pre>{@code
 * @ConvertedBy(Periods.class)
 * package shop;
 * }</pre>
 */
@Api
@Documented
@Target({ElementType.TYPE, ElementType.PACKAGE})
@Retention(RetentionPolicy.CLASS)
public @interface ConvertedBy {

    Class<? extends ValueConverter<?, ?>>[] value();
}
