package io.doudou.data;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a table whose rows all tenants may read and write, such as one of countries. Once one table
 * of a database has a {@link TenantId}, each needs that or this. On a package that has no table
 * with tenants, it stands for all its tables.
 */
@Api
@Documented
@Target({ElementType.TYPE, ElementType.PACKAGE})
@Retention(RetentionPolicy.CLASS)
public @interface Shared {}
