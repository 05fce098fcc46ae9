package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes the client of a {@link Remote} service send numbers in plain digits ({@code 7} and {@code
 * 25000000}, not {@code 7.0} and {@code 2.5E7}), and refuse a fraction in place of an integer
 * instead of truncating it.
 */
@Api
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.CLASS)
public @interface ExactNumbers {}
