package io.doudou.http.server;

import io.doudou.gateway.forward.ThroughGateway;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** The same tests with a gateway before the server. */
@ExtendWith(ThroughGateway.class)
@Tag("thorough")
class Http2ThroughGatewayTest extends Http2Test {}
