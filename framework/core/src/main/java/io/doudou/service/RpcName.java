package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name of a method in its {@code .proto} file. The {@code protoc} plugin adds it where the Java
 * names do not determine that.
 */
@Api
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface RpcName {

    /** The gRPC path without its first slash: {@code hotel.v1.Rooms/import}. */
    String value();
}
