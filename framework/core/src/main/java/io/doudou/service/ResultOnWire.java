package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The well-known protobuf message of a result that is a type of the JDK. The {@code protoc} plugin
 * adds it, as it does {@link OnWire}.
 */
@Api
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface ResultOnWire {

    /** Such as {@code google.protobuf.StringValue}. */
    String value();
}
