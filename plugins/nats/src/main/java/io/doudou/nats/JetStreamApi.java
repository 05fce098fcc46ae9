package io.doudou.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Incidents;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.nats.client.JetStreamApiException;
import io.nats.client.Message;
import io.nats.client.api.ApiResponse;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerCreateRequest;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.MessageGetRequest;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import io.nats.client.api.StreamInfoOptions;
import io.nats.client.api.Subject;
import io.nats.client.impl.NatsMessage;
import io.nats.client.support.JsonUtils;
import io.nats.client.support.JsonValue;
import io.nats.client.support.JsonValueUtils;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The requests to JetStream's API; each needs the right to publish to one subject. The library's
 * own client would wait out its timeout after a denial, and not say why. Every method throws {@link
 * Unreachable} when it fails. Thread-safe.
 */
final class JetStreamApi {

    private static final int NOT_FOUND = 404;
    private static final int UNAVAILABLE = 503;
    private static final int MAX_BYTES_REQUIRED = 10113;

    private static final int CONSUMERS_MAX = 10_000;

    private final ServerConnection link;
    private final Requests requests;
    private final String prefix;
    private final Duration timeout;

    /** Whether a denial is reported as a missing right. */
    private final boolean isNeeded;

    /** Any response, with its error if it has one. */
    private static final class Response extends ApiResponse<Response> {
        Response(Message message) {
            super(message);
        }
    }

    /** Ends the requests of {@link #ifAllowed}. */
    private static final class Denied extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Requests that the plugin can do without. */
    interface Inquiry<T> {
        T ask(JetStreamApi api);
    }

    JetStreamApi(ServerConnection link, Requests requests, Settings settings) {
        var domain = settings.get(NatsOptions.DOMAIN);
        this.link = link;
        this.requests = requests;
        this.prefix = domain.isEmpty() ? "$JS.API." : "$JS." + domain + ".API.";
        this.timeout = settings.get(NatsOptions.CONNECT_TIMEOUT);
        this.isNeeded = true;
    }

    private JetStreamApi(JetStreamApi needed) {
        this.link = needed.link;
        this.requests = needed.requests;
        this.prefix = needed.prefix;
        this.timeout = needed.timeout;
        this.isNeeded = false;
    }

    /** The result of an inquiry; empty, and no missing right, when the login may not ask. */
    <T> Optional<T> ifAllowed(Inquiry<T> inquiry) {
        try {
            return Optional.of(inquiry.ask(new JetStreamApi(this)));
        } catch (Denied denied) {
            return Optional.empty();
        }
    }

    /** The stream that stores the messages that are published to a subject. */
    Optional<String> streamOf(String subject) {
        var filter = JsonUtils.beginJson();
        JsonUtils.addField(filter, "subject", subject);
        return streamNames(JsonUtils.endJson(filter).toString()).stream().findFirst();
    }

    /** The first page of the names of all streams. */
    List<String> streamNames() {
        return streamNames("{}");
    }

    private List<String> streamNames(String filter) {
        var response = new Response(call("STREAM.NAMES", filter));
        return JsonValueUtils.readStringList(response.getJv(), "streams");
    }

    Optional<StreamInfo> stream(String name) {
        return find("STREAM.INFO." + name, "").map(StreamInfo::new);
    }

    /** The number of messages with this subject in a stream. */
    long count(String stream, String subject) {
        var filter = StreamInfoOptions.filterSubjects(subject).toJson();
        var state = new StreamInfo(call("STREAM.INFO." + stream, filter)).getStreamState();
        return state.getSubjects().stream().mapToLong(Subject::getCount).sum();
    }

    /** The sequences that are missing between the first and the last message of a stream. */
    List<Long> deleted(String stream) {
        var details = StreamInfoOptions.deletedDetails().toJson();
        return new StreamInfo(call("STREAM.INFO." + stream, details)).getStreamState().getDeleted();
    }

    StreamInfo addStream(StreamConfiguration wanted) {
        return new StreamInfo(call("STREAM.CREATE." + wanted.getName(), wanted.toJson()));
    }

    Optional<MessageInfo> message(String stream, MessageGetRequest which) {
        return find("STREAM.MSG.GET." + stream, which.toJson())
                .map(found -> new MessageInfo(found, stream, false));
    }

    void deleteMessage(String stream, long sequence) {
        call("STREAM.MSG.DELETE." + stream, "{\"seq\":" + sequence + ",\"no_erase\":true}");
    }

    Optional<ConsumerInfo> consumer(String stream, String name) {
        return find("CONSUMER.INFO." + stream + "." + name, "").map(ConsumerInfo::new);
    }

    List<ConsumerInfo> consumers(String stream) {
        var all = new ArrayList<ConsumerInfo>();
        while (all.size() < CONSUMERS_MAX) {
            var offset = "{\"offset\":" + all.size() + "}";
            var page = new Response(call("CONSUMER.LIST." + stream, offset)).getJv();
            var listed = JsonValueUtils.read(page, "consumers", JetStreamApi::consumersIn);
            all.addAll(listed);
            if (listed.isEmpty() || all.size() >= JsonValueUtils.readLong(page, "total", 0)) {
                break;
            }
        }
        return all;
    }

    private static List<ConsumerInfo> consumersIn(JsonValue array) {
        return JsonValueUtils.listOf(array, ConsumerInfo::new);
    }

    ConsumerInfo addConsumer(String stream, ConsumerConfiguration wanted) {
        var name = stream + "." + wanted.getDurable();
        var filter = wanted.getFilterSubject() == null ? "" : "." + wanted.getFilterSubject();
        var operation =
                link.connection().getServerInfo().isOlderThanVersion("2.9.0")
                        ? "CONSUMER.DURABLE.CREATE." + name
                        : "CONSUMER.CREATE." + name + filter;
        return new ConsumerInfo(
                call(operation, new ConsumerCreateRequest(stream, wanted).toJson()));
    }

    void deleteConsumer(String stream, String name) {
        call("CONSUMER.DELETE." + stream + "." + name, "");
    }

    String pullSubject(String stream, String consumer) {
        return prefix + "CONSUMER.MSG.NEXT." + stream + "." + consumer;
    }

    private Message call(String operation, String json) {
        var response = send(operation, json);
        requireSuccess(operation, new Response(response));
        return response;
    }

    /** Empty when the servers do not have what the request asks for. */
    private Optional<Message> find(String operation, String json) {
        var response = send(operation, json);
        var parsed = new Response(response);
        if (parsed.hasError() && parsed.getErrorCode() == NOT_FOUND) {
            return Optional.empty();
        }
        requireSuccess(operation, parsed);
        return Optional.of(response);
    }

    private Message send(String operation, String json) {
        var request =
                NatsMessage.builder()
                        .subject(prefix + operation)
                        .data(json.getBytes(UTF_8))
                        .build();
        link.connection();
        return withRemedy(() ->
                isNeeded
                        ? requests.send(request, timeout)
                        : requests.sendIfAllowed(request, timeout).orElseThrow(Denied::new));
    }

    private Message withRemedy(Supplier<Message> request) {
        try {
            return request.get();
        } catch (Unreachable | Unknown failure) {
            if (Incidents.isUnmet(failure)) {
                throw failure;
            }
            throw new Unreachable(
                    "JetStream does not respond: " + failure.getMessage() + enabling(), failure);
        }
    }

    private void requireSuccess(String operation, Response response) {
        if (response.hasError()) {
            throw new Unreachable(
                    "JetStream refuses %s: %s%s"
                            .formatted(operation, response.getError(), remedy(response)),
                    new JetStreamApiException(Objects.requireNonNull(response.getErrorObject())));
        }
    }

    private String remedy(Response refusal) {
        if (refusal.getApiErrorCode() == MAX_BYTES_REQUIRED) {
            return " (set " + NatsOptions.STREAM_MEBIBYTES_MAX.key() + ")";
        }
        return refusal.getErrorCode() == UNAVAILABLE ? enabling() : "";
    }

    private static String enabling() {
        return " (start the server with -js, check GDD_NATS_DOMAIN, or set GDD_NATS_DELIVERY=core)";
    }
}
