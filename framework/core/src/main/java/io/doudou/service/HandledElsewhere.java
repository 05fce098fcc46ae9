package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Annotation;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names annotations that are meant for another framework, so that the compiler does not report that
 * Doudou ignores them. It covers the annotated element and everything in it. On a service, an
 * interface of topics or a table, it also covers the types that these use.
 */
@Api
@Documented
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.CLASS)
public @interface HandledElsewhere {
    Class<? extends Annotation>[] value();
}
