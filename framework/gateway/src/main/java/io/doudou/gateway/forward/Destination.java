package io.doudou.gateway.forward;

import io.doudou.registry.Node;

import java.util.List;

/**
 * Where one request is sent.
 *
 * @param nodes the only nodes of the service that may get it
 * @param target path and query, encoded; sent as they are
 * @param prefix the beginning of the path that was removed; often empty
 * @param idempotent whether it may be sent again after a node may have read it
 * @param mark tells the service that the request has come through a gateway
 * @param keepsHost whether the service gets the client's {@code Host}, and not its own address
 */
public record Destination(
        String service,
        List<Node> nodes,
        String target,
        String prefix,
        boolean idempotent,
        String mark,
        boolean keepsHost) {}
