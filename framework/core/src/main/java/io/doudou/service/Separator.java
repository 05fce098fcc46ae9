package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sends a list as one string with a separator between its values, {@code ids=1,2,3} instead of
 * {@code ids=1&ids=2&ids=3}. This also allows lists in path variables, headers and cookies.
 *
 * <pre>{@code
 * @Get("/users/{ids}")
 * List<User> users(@Separator List<Long> ids);
 * }</pre>
 */
@Api
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.CLASS)
public @interface Separator {

    /**
     * The separator. A client refuses a value that contains it, except for a comma in the URL or
     * urlencoded form of a {@link Remote} service.
     */
    String value() default ",";
}
