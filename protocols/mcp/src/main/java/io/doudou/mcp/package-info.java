/**
 * The tools of the Model Context Protocol, over Streamable HTTP and without sessions.
 *
 * <p>{@link io.doudou.mcp.McpServer} is the endpoint. It turns the call of a tool into a request to
 * the method's route, so that access rules, limits, filters and traces need not know of tools.
 */
@NullMarked
package io.doudou.mcp;

import org.jspecify.annotations.NullMarked;
