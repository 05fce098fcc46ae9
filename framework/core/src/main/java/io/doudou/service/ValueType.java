package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets a record stand for its one component: in JSON and all other encodings, in paths, queries,
 * headers and keys, in columns, and in the OpenAPI documents and the contract.
 *
 * <pre>{@code
 * @ValueType
 * record OrderId(@Positive long value) {}
 * }</pre>
 *
 * <p>The component is a string, a number, a boolean, a UUID, a time or another value type, and
 * never null. Its constraints and {@link JsonText} apply wherever the record is used. A request
 * whose value the constructor refuses gets the status 400.
 */
@Api
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface ValueType {}
