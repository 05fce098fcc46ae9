package connectrpc.conformance.v1;

import io.doudou.wellknown.Packed;

/** The messages that the server sends back in an Any. */
public interface Echoed {

    @Packed("connectrpc.conformance.v1.UnaryRequest")
    UnaryRequest unary();

    @Packed("connectrpc.conformance.v1.ClientStreamRequest")
    ClientStreamRequest upload();

    @Packed("connectrpc.conformance.v1.ServerStreamRequest")
    ServerStreamRequest download();

    @Packed("connectrpc.conformance.v1.BidiStreamRequest")
    BidiStreamRequest duplex();

    @Packed("connectrpc.conformance.v1.ConformancePayload.RequestInfo")
    ConformancePayload.RequestInfo info();
}
