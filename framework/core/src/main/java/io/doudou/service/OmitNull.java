package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Omits a null record component from the JSON object instead of writing {@code null}. On a record
 * it applies to all components.
 *
 * <pre>{@code
 * @OmitNull
 * record Box(long width, @Nullable Long height) {} // {"width":1}
 * }</pre>
 *
 * <p>On an interface it makes requests strict: {@code null} is refused for such a component, and an
 * empty parameter such as {@code ?size=} no longer counts as missing.
 */
@Api
@Documented
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
@Retention(RetentionPolicy.CLASS)
public @interface OmitNull {}
