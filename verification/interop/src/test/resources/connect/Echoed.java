package connectrpc.conformance.v1;

import io.doudou.wellknown.Packed;

/** The messages that the server sends back in an Any, and those between runner and client. */
public interface Echoed {

    String ORDER = "connectrpc.conformance.v1.ClientCompatRequest";

    @Packed(ORDER)
    ClientCompatRequest order();

    @Packed("connectrpc.conformance.v1.ClientCompatResponse")
    ClientCompatResponse result();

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
