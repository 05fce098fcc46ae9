package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The protobuf number of a field or enum constant, and its protobuf type where several map to one
 * Java type. The {@code protoc} plugin adds it to interfaces generated from a {@code .proto} file;
 * hand-written interfaces have a field-number file instead.
 */
@Api
@Documented
@Target({ElementType.RECORD_COMPONENT, ElementType.PARAMETER, ElementType.FIELD})
@Retention(RetentionPolicy.CLASS)
public @interface OnWire {

    /** The number of the field or the constant; 0 for a {@code oneof}, which has none. */
    int value();

    /**
     * The type in the {@code .proto} file, such as {@code sint32}, {@code
     * google.protobuf.Timestamp} or {@code oneof}; empty for the Java type's default. A map's keys
     * come first unless they are strings: {@code map<sint32> uint64}. It may begin with the label
     * {@code required} or {@code unpacked}.
     */
    String type() default "";

    /**
     * The field's name in the {@code .proto} file, which JSON may use too; empty if it follows from
     * the JSON name.
     */
    String name() default "";
}
