package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Further routes of a method whose request is one message, from the option {@code google.api.http}.
 * The {@code protoc} plugin adds it.
 */
@Api
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface HttpRules {

    /**
     * Each has a verb, a path template and, if there is a body, its field or a star: {@code PATCH
     * /v1/{room.name=rooms/*} room}. Fields have their JSON names.
     */
    String[] value();
}
