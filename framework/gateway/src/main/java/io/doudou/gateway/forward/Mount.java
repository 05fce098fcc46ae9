package io.doudou.gateway.forward;

/**
 * How a whole service is published below a prefix.
 *
 * @param basePath the path in the address of its nodes; often empty
 * @param rewrites whether its redirects and cookies are moved below the prefix
 * @param isSticky whether the requests from one address go to one node
 */
public record Mount(String basePath, boolean rewrites, boolean isSticky) {}
