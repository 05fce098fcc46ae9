package io.doudou.service;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Offers a method of a service to AI agents, as a tool of the Model Context Protocol. Its doc
 * comment is the description that the model reads, and its parameters are the arguments. Access
 * rules, limits and filters apply as to any call.
 *
 * <p>The mark has no effect until {@code GDD_MCP_PATH} is set: in the service, with the artifact
 * {@code doudou-mcp}; or in the gateway, if the method is public too.
 */
@Api
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Tool {

    /**
     * The name of the tool: up to 64 ASCII letters, digits, {@code _}, {@code -} and dots. By
     * default the name of the method.
     */
    String value() default "";
}
