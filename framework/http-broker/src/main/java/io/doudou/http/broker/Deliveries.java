package io.doudou.http.broker;

import io.doudou.broker.Message;
import io.doudou.broker.MessageJson;
import io.doudou.codec.JsonWriter;
import io.doudou.http.Body;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.dispatch.Endpoint;
import io.doudou.http.dispatch.ProtocolRequest;
import io.doudou.http.dispatch.RequestProtocols;
import io.doudou.http.loop.WatchedRoute;
import io.doudou.http.text.Percent;
import io.doudou.http.topic.Form;
import io.doudou.http.topic.Receipt;
import io.doudou.protocol.Head;
import io.doudou.protocol.StatusPhrase;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** Receives posted messages; responds with 200 when the receiver has processed the message. */
public final class Deliveries implements RequestProtocols {

    private static final Logger LOG = System.getLogger(Deliveries.class.getName());

    private static final String ID = "go.micro.broker";

    private static final Optional<MediaType> ANY = Optional.of(MediaType.ANY);

    private final HttpBroker broker;
    private final RequestProtocols others;
    private final DeliveryRequest deliveryRequest;

    /**
     * @param others recognize calls in other protocols among the other requests
     */
    public Deliveries(HttpBroker broker, RequestProtocols others, WatchedRoute watched) {
        this.broker = broker;
        this.others = others;
        var route = new Route("", "POST", "", ANY, ANY, this::handle);
        this.deliveryRequest =
                new DeliveryRequest(
                        new Endpoint(route, route.handler(), watched, Endpoint.Intake.WHOLE));
    }

    /** The newest format posts to the root path, the others to {@code Form.DELIVERIES}. */
    @Override
    public @Nullable ProtocolRequest of(Head head) {
        var target = head.target();
        var isDelivery =
                head.method().equals("POST")
                        && (target.startsWith(Form.DELIVERIES)
                                || (target.startsWith("/?")
                                        && id(target.substring(2)).isPresent()));
        return isDelivery ? deliveryRequest : others.of(head);
    }

    private record DeliveryRequest(Endpoint endpoint) implements ProtocolRequest {

        @Override
        public Response refused(Response problem) {
            return problem;
        }
    }

    private Response handle(Request request) throws InterruptedException {
        var id = id(request.query());
        return id.isEmpty()
                ? failed(500, "the post names no subscriber: ?id= is missing")
                : deliver(id.get(), request.query(), request.body());
    }

    private Response deliver(String id, String query, Body body) throws InterruptedException {
        Message message;
        try {
            message =
                    MessageJson.read(body instanceof Body.Bytes all ? all.content() : new byte[0]);
        } catch (IllegalArgumentException broken) {
            return dropped(500, id, String.valueOf(broken.getMessage()));
        }
        if (Form.topic(message).isEmpty()) {
            return dropped(500, id, "Topic not found");
        }
        var endpoint = broker.endpoint(id, Form.topic(message)).orElse(null);
        if (endpoint == null) {
            return response(id, Receipt.Plain.GONE);
        }
        var original = Form.withoutTopic(message);
        var attempt = parameter(query, AttemptFormat.PARAMETER);
        if (attempt.isEmpty()) {
            var hasOthers = parameter(query, AttemptFormat.OTHERS).isPresent();
            return response(id, endpoint.deliver(original, hasOthers));
        }
        var progress = AttemptFormat.progress(attempt.get());
        return progress.isEmpty()
                ? dropped(400, id, "the parameter " + AttemptFormat.PARAMETER + " is invalid")
                : response(id, endpoint.attempt(original, progress.get()));
    }

    private static Response response(String id, Receipt receipt) {
        return switch (receipt) {
            case Receipt.Plain.DONE -> Response.of(200);
            case Receipt.Plain.GIVEN_UP ->
                    failed(500, "the message failed its last attempt and is a dead letter");
            case Receipt.Plain.GONE -> dropped(404, id, "there is no subscriber " + id);
            case Receipt.Plain.BUSY -> dropped(503, id, "too many messages wait for " + id);
            case Receipt.Plain.LEFT -> failed(503, "the message is left to a newer member");
            case Receipt.Plain.RUNNING -> text(AttemptFormat.STATUS, AttemptFormat.RUNNING);
            case Receipt.Failing(var reason) -> text(504, AttemptFormat.FAILING + reason);
            case Receipt.Failed(var verdict) ->
                    text(AttemptFormat.STATUS, AttemptFormat.text(verdict));
        };
    }

    private static Response text(int status, String text) {
        return Response.of(
                status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Logs and refuses a message. After a 404 or 503, Doudou publishers try another member of the
     * queue; those of go-micro ignore the response.
     */
    private static Response dropped(int status, String id, String reason) {
        var level = status == 500 ? Level.WARNING : Level.INFO;
        LOG.log(level, "a message for the subscriber {0} was not taken: {1}", id, reason);
        return failed(status, reason);
    }

    /** An error in the format of go-micro's receivers. */
    private static Response failed(int status, String detail) {
        return Response.of(
                status,
                "application/json",
                JsonWriter.write((out, text) -> write(out, status, text), detail));
    }

    private static void write(JsonWriter out, int status, String detail) {
        out.beginObject();
        out.name("id");
        out.value(ID);
        out.name("code");
        out.value((long) status);
        out.name("detail");
        out.value(detail);
        out.name("status");
        out.value(StatusPhrase.of(status));
        out.endObject();
    }

    private static Optional<String> id(String query) {
        return parameter(query, "id");
    }

    private static Optional<String> parameter(String query, String name) {
        return Arrays.stream(query.split("&"))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> Percent.decodeForm(pair.substring(name.length() + 1)))
                .findFirst();
    }
}
