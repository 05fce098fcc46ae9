package io.doudou.data;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the component with the tenant that a row belongs to. DAOs fill it with the {@link
 * io.doudou.call.Tenant#current current tenant}, and they and jOOQ's queries see only that tenant's
 * rows. Without a tenant, they throw.
 *
 * <p>Its type is {@code String}, {@code long}, {@code int} or {@code UUID}, or stands for one of
 * these. A record that is written has null, zero or the empty string there, or the current tenant.
 * With {@link io.doudou.call.Tenant#ALL}, it must name its tenant.
 */
@Api
@Documented
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.CLASS)
public @interface TenantId {}
