package io.doudou.data;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component whose keys span all tenants, in a table with a {@link TenantId}. A primary key
 * or unique constraint with it is unique among all tenants, and its foreign key may refer to the
 * row of any, or cascade from a shared one. The rows themselves stay hidden.
 */
@Api
@Documented
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.CLASS)
public @interface Global {}
