package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the fallback constant of an enum, which is used for unknown names such as a newer program
 * may send. At most one constant may have it.
 *
 * <pre>{@code
 * enum Color {
 *     RED,
 *     GREEN,
 *     @IfUnknown OTHER
 * }
 * }</pre>
 *
 * <p>It stands for unknown numbers in protobuf too. Without it, a request, an event or a response
 * with an unknown constant is refused.
 *
 * <p>On a record of a sealed interface, it marks the record for objects that are none of the
 * others, except in requests. Its only component is a map with {@link OtherMembers}, which gets all
 * members.
 */
@Api
@Documented
@Target({ElementType.FIELD, ElementType.TYPE})
@Retention(RetentionPolicy.CLASS)
public @interface IfUnknown {}
