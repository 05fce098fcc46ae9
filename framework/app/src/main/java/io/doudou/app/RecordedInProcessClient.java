package io.doudou.app;

import io.doudou.http.NodeRecorder;
import io.doudou.http.Outgoing;
import io.doudou.http.client.Client;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;

/** Records each call that stays in the process as a span, until its response begins. */
record RecordedInProcessClient(NodeRecorder recorder, String service, Client client)
        implements Client {

    @Override
    public NodeResponse send(Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        try (var span = recorder.beginInProcess(service, request.name())) {
            try {
                NodeResponse response = span.call(() -> client.send(request, limit, shape));
                span.answered(response.status());
                return response;
            } catch (RuntimeException | Error failure) {
                span.failed(failure);
                throw failure;
            }
        }
    }
}
