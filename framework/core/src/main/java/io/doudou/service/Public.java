package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method reachable through the gateway, at its own path. The gateway routes nothing else.
 * On an interface, it applies to all methods of that interface, including inherited ones.
 *
 * <p>This annotation says nothing about login. A public method keeps its access rule, such as
 * {@link Authenticated} or {@code @RolesAllowed}; {@code @PermitAll} opens it to callers without a
 * login. Other services can call a method whether or not it is public.
 *
 * <pre>{@code
 * @Service
 * public interface BookService {
 *     @Public
 *     @Get("/books/{id}")
 *     Book getBook(long id);
 *
 *     void rebuildIndex(); // Only for other services.
 * }
 * }</pre>
 */
@Api
@Documented
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.CLASS)
public @interface Public {}
