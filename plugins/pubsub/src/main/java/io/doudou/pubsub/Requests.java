package io.doudou.pubsub;

import com.google.api.gax.batching.BatchingSettings;
import com.google.api.gax.grpc.GrpcCallContext;
import com.google.api.gax.rpc.ApiException;
import com.google.api.gax.rpc.StatusCode;
import com.google.api.gax.rpc.UnaryCallable;
import com.google.cloud.pubsub.v1.stub.PublisherStub;
import com.google.cloud.pubsub.v1.stub.PublisherStubSettings;
import com.google.cloud.pubsub.v1.stub.SubscriberStub;
import com.google.cloud.pubsub.v1.stub.SubscriberStubSettings;
import com.google.protobuf.Timestamp;
import com.google.pubsub.v1.AcknowledgeRequest;
import com.google.pubsub.v1.DeleteSubscriptionRequest;
import com.google.pubsub.v1.GetSubscriptionRequest;
import com.google.pubsub.v1.ModifyAckDeadlineRequest;
import com.google.pubsub.v1.PublishRequest;
import com.google.pubsub.v1.PubsubMessage;
import com.google.pubsub.v1.PullRequest;
import com.google.pubsub.v1.ReceivedMessage;
import com.google.pubsub.v1.SeekRequest;
import com.google.pubsub.v1.Subscription;
import com.google.pubsub.v1.Topic;

import io.doudou.broker.Incidents;
import io.doudou.broker.Need;
import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Durations;
import io.doudou.time.Ticker;
import io.grpc.ManagedChannel;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

import javax.net.ssl.SSLHandshakeException;

/**
 * Publishes messages, and creates topics and subscriptions. Transient errors are retried until the
 * request times out. Thread-safe.
 */
final class Requests implements AutoCloseable {

    private static final Logger LOG = System.getLogger(PubsubBroker.class.getName());

    /** Doubles with each attempt, because each one opens a connection. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

    /** With less time left, another attempt would only hide why the last one failed. */
    private static final Duration RETRY_TIME_MIN = PAUSE.multipliedBy(2);

    /**
     * The <a href="https://cloud.google.com/pubsub/docs/reference/error-codes">transient</a>
     * errors.
     */
    private static final Set<StatusCode.Code> TRANSIENT =
            Set.of(
                    StatusCode.Code.UNAVAILABLE,
                    StatusCode.Code.ABORTED,
                    StatusCode.Code.INTERNAL,
                    StatusCode.Code.RESOURCE_EXHAUSTED,
                    StatusCode.Code.UNKNOWN);

    private static final String CONSUME = "pubsub.subscriptions.consume";

    /** The topic name that a subscription reports after its topic was deleted. */
    private static final String DELETED = "_deleted-topic_";

    private static final Set<StatusCode.Code> REFUSALS =
            Set.of(
                    StatusCode.Code.UNAUTHENTICATED,
                    StatusCode.Code.PERMISSION_DENIED,
                    StatusCode.Code.NOT_FOUND);

    private final String address;
    private final ManagedChannel channel;
    private final PublisherStub topics;
    private final SubscriberStub subscriptions;
    private final Duration timeout;
    private final Ticker ticker;
    private final boolean mayCreate;
    private final OperatorReports reports;

    /** When the connection was begun, or has last responded. */
    private volatile long aliveNanos;

    Requests(
            Connections connections,
            Duration timeout,
            boolean mayCreate,
            Incidents incidents,
            Ticker ticker) {
        this.mayCreate = mayCreate;
        this.reports = new OperatorReports(incidents);
        this.address = connections.address();
        this.channel = connections.open();
        this.timeout = timeout;
        this.ticker = ticker;
        this.aliveNanos = ticker.nanos();
        var provider = Connections.provider(channel);
        try {
            var publishing =
                    PublisherStubSettings.newBuilder()
                            .setTransportChannelProvider(provider)
                            .setCredentialsProvider(connections.credentials());
            // The library's batching would delay a single publisher.
            publishing
                    .publishSettings()
                    .setBatchingSettings(BatchingSettings.newBuilder().setIsEnabled(false).build());
            this.topics = publishing.build().createStub();
            this.subscriptions =
                    SubscriberStubSettings.newBuilder()
                            .setTransportChannelProvider(provider)
                            .setCredentialsProvider(connections.credentials())
                            .build()
                            .createStub();
        } catch (IOException noLogin) {
            channel.shutdownNow();
            throw new UncheckedIOException(noLogin);
        }
    }

    /** Whether topics and subscriptions may be created. */
    boolean mayCreate() {
        return mayCreate;
    }

    OperatorReports reports() {
        return reports;
    }

    /**
     * Publishes messages with the same key, and creates their topic if it is missing and that is
     * allowed.
     *
     * @throws Refused when they were not stored, or the outcome is unknown
     */
    void publish(String topic, List<PubsubMessage> messages, Duration timeLimit) throws Refused {
        try {
            publishToExisting(topic, messages, timeLimit);
        } catch (Refused refused) {
            if (refused.code != StatusCode.Code.NOT_FOUND || !mayCreate) {
                throw refused;
            }
            createTopic(topic);
            publishToExisting(topic, messages, timeLimit);
        }
        reports.clear(topic);
    }

    /** The exception for a publisher, which also reports what an operator must do. */
    RuntimeException unpublished(String topic, Refused refused) {
        return refused.isMissing() && !mayCreate
                ? reports.missingTopic(topic)
                : refused.reportedFor(topic);
    }

    /** Like {@link #publish}, but fails when the topic is missing. */
    void publishToExisting(String topic, List<PubsubMessage> messages, Duration timeLimit)
            throws Refused {
        var request = PublishRequest.newBuilder().setTopic(topic).addAllMessages(messages).build();
        result(topics.publishCallable(), request, topic, timeLimit);
    }

    private void createTopic(String topic) throws Refused {
        create(topics.createTopicCallable(), Topic.newBuilder().setName(topic).build(), topic);
    }

    /**
     * Creates a subscription unless it exists, and replaces one whose topic was deleted, because
     * that receives nothing more.
     *
     * @return whether it is new
     * @throws Unreachable when Pub/Sub is down or refuses, or the user may not receive from it
     */
    boolean subscribe(Subscription wanted) {
        if (!mayCreate) {
            return join(wanted);
        }
        try {
            var isNew = create(wanted);
            if (!isNew && isDetached(wanted.getName())) {
                unsubscribe(wanted.getName());
                isNew = create(wanted);
            }
            requireReceivePermission(wanted.getName());
            return isNew;
        } catch (Refused refused) {
            throw refused.reportedFor(wanted.getName());
        }
    }

    /**
     * Like {@link #subscribe}, for a subscription that another program may own: it is never
     * replaced, and the right to receive from it is enough.
     *
     * @throws IllegalArgumentException when it is known to belong to another topic
     */
    boolean join(Subscription wanted) {
        try {
            var isNew = isMissing(wanted.getName()) && create(wanted);
            if (!isNew) {
                find(wanted.getName())
                        .ifPresentOrElse(
                                found -> requireTopic(found, wanted.getTopic()),
                                () -> warnOfUnknownTopic(wanted));
            }
            requireReceivePermission(wanted.getName());
            return isNew;
        } catch (Refused refused) {
            throw refused.reportedFor(wanted.getName());
        }
    }

    private static void warnOfUnknownTopic(Subscription wanted) {
        LOG.log(
                Level.WARNING,
                "Pub/Sub does not tell the topic of {0}, so its messages are taken for those of"
                        + " {1}: give the account the role pubsub.viewer to have that checked",
                wanted.getName(),
                wanted.getTopic());
    }

    /** Compares only the ids, because a subscription may have its topic in another project. */
    private static void requireTopic(Subscription found, String topic) {
        var actual = found.getTopic();
        if (!actual.equals(DELETED) && !actual.endsWith(topic.substring(topic.lastIndexOf('/')))) {
            throw otherTopic(found.getName(), actual, topic);
        }
    }

    static IllegalArgumentException otherTopic(String subscription, String actual, String wanted) {
        return new IllegalArgumentException(
                "cannot subscribe to %s: the subscription %s belongs to %s; subscribe to that topic, and use one exact queue for each topic"
                        .formatted(wanted, subscription, actual));
    }

    private boolean isMissing(String name) throws Refused {
        try {
            get(name);
            return false;
        } catch (Refused refused) {
            return switch (refused.code) {
                case NOT_FOUND -> true;
                case PERMISSION_DENIED -> false;
                default -> throw refused;
            };
        }
    }

    /**
     * Makes sure that a subscription keeps the messages of its topic.
     *
     * @throws IllegalStateException when it belongs to another topic, or to a deleted one
     */
    void keep(Subscription wanted) throws Refused {
        var found = mayCreate ? find(wanted.getName()) : Optional.of(require(wanted));
        if (found.isEmpty() && !create(wanted)) {
            found = find(wanted.getName());
        }
        if (found.isPresent() && !found.get().getTopic().equals(wanted.getTopic())) {
            throw new IllegalStateException(
                    "%s belongs to %s instead of %s: replay what it holds, and delete it"
                            .formatted(
                                    wanted.getName(), found.get().getTopic(), wanted.getTopic()));
        }
    }

    private Subscription require(Subscription wanted) throws Refused {
        try {
            var found = get(wanted.getName());
            reports.clear(wanted.getName());
            return found;
        } catch (Refused refused) {
            if (refused.isMissing()) {
                throw reports.missingSubscription(wanted);
            }
            throw refused;
        }
    }

    /**
     * Creates a subscription and its topic; false when it exists.
     *
     * @throws Unreachable when only an operator may create it
     */
    private boolean create(Subscription wanted) throws Refused {
        if (!mayCreate) {
            throw reports.missingSubscription(wanted);
        }
        var name = wanted.getName();
        try {
            return create(subscriptions.createSubscriptionCallable(), wanted, name);
        } catch (Refused refused) {
            if (refused.code == StatusCode.Code.NOT_FOUND) {
                createTopic(wanted.getTopic());
                return create(subscriptions.createSubscriptionCallable(), wanted, name);
            }
            // An operator may have created it for a user who may not create subscriptions.
            if (refused.code == StatusCode.Code.PERMISSION_DENIED && find(name).isPresent()) {
                return false;
            }
            throw refused;
        }
    }

    /** Makes a subscription continue with the messages of a time that its topic has retained. */
    void seek(String name, Instant time) {
        var target =
                Timestamp.newBuilder().setSeconds(time.getEpochSecond()).setNanos(time.getNano());
        var request = SeekRequest.newBuilder().setSubscription(name).setTime(target).build();
        try {
            result(subscriptions.seekCallable(), request, name);
        } catch (Refused refused) {
            throw refused.explained();
        }
    }

    /** Leases some messages; none when none comes within {@code wait}. */
    List<ReceivedMessage> pull(String name, int max, Duration wait) throws Refused {
        var request = PullRequest.newBuilder().setSubscription(name).setMaxMessages(max).build();
        try {
            return result(subscriptions.pullCallable(), request, name, wait)
                    .getReceivedMessagesList();
        } catch (Refused refused) {
            if (refused.code != StatusCode.Code.DEADLINE_EXCEEDED) {
                throw refused;
            }
            // Pub/Sub holds a request while it has no message; a server that hangs fails here too.
            get(name);
            return List.of();
        }
    }

    void acknowledge(String name, String ackId) throws Refused {
        var request =
                AcknowledgeRequest.newBuilder().setSubscription(name).addAckIds(ackId).build();
        result(subscriptions.acknowledgeCallable(), request, name);
    }

    /** Extends the leases of messages; zero gives them back. */
    void lease(String name, List<String> ackIds, Duration time) throws Refused {
        var request =
                ModifyAckDeadlineRequest.newBuilder()
                        .setSubscription(name)
                        .addAllAckIds(ackIds)
                        .setAckDeadlineSeconds(Math.toIntExact(time.toSeconds()));
        result(subscriptions.modifyAckDeadlineCallable(), request.build(), name);
    }

    /**
     * Checks the <a href="https://docs.cloud.google.com/pubsub/docs/access-control">permission</a>
     * to receive by sending an empty acknowledgement, which needs the same one. Other errors say
     * nothing about that permission.
     */
    private void requireReceivePermission(String name) throws Refused {
        var nothing = AcknowledgeRequest.newBuilder().setSubscription(name).build();
        try {
            result(subscriptions.acknowledgeCallable(), nothing, name);
        } catch (Refused refused) {
            if (refused.code == StatusCode.Code.PERMISSION_DENIED) {
                throw refused;
            }
        }
    }

    /** Whether the topic of a subscription was deleted, as far as this user may know. */
    boolean isDetached(String subscription) {
        return find(subscription).filter(found -> found.getTopic().equals(DELETED)).isPresent();
    }

    /**
     * Whether a subscription exists, as far as this user may know.
     *
     * @throws ServiceException when Pub/Sub is down
     */
    boolean has(String name) {
        try {
            get(name);
            return true;
        } catch (Refused refused) {
            if (refused.isLasting() || refused.isInvalidMessage()) {
                return false;
            }
            throw refused.explained();
        }
    }

    /** Empty when the subscription is missing, or the request fails. */
    Optional<Subscription> find(String name) {
        try {
            return Optional.of(get(name));
        } catch (Refused missing) {
            return Optional.empty();
        }
    }

    private Subscription get(String name) throws Refused {
        var request = GetSubscriptionRequest.newBuilder().setSubscription(name).build();
        return result(subscriptions.getSubscriptionCallable(), request, name);
    }

    /** Deletes a subscription with its messages. */
    void unsubscribe(String name) {
        var request = DeleteSubscriptionRequest.newBuilder().setSubscription(name).build();
        try {
            result(subscriptions.deleteSubscriptionCallable(), request, name);
        } catch (Refused refused) {
            if (refused.code != StatusCode.Code.NOT_FOUND) {
                throw refused.explained();
            }
        }
    }

    /** Wraps the failure of a stream in an exception whose message says what to do. */
    RuntimeException explained(String subscription, Throwable failure) {
        return new Refused(subscription, CONSUME, failure).reportedFor(subscription);
    }

    /** Whether retrying is pointless: an operator must act, or the thread was interrupted. */
    static boolean isRefusal(ServiceException failure) {
        return failure instanceof Cancelled
                || Incidents.isUnmet(failure)
                || REFUSALS.contains(code(failure.getCause()));
    }

    private static StatusCode.Code code(@Nullable Throwable failure) {
        if (isUntrusted(failure)) {
            return StatusCode.Code.UNAUTHENTICATED;
        }
        return failure instanceof ApiException known
                ? known.getStatusCode().getCode()
                : StatusCode.Code.UNKNOWN;
    }

    /** Whether the certificate of the server is the reason. */
    private static boolean isUntrusted(@Nullable Throwable failure) {
        return causes(failure).anyMatch(SSLHandshakeException.class::isInstance);
    }

    private static Stream<Throwable> causes(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    /** Creates a resource; another process may create it concurrently, and then this is false. */
    private <T> boolean create(UnaryCallable<T, T> method, T wanted, String name) throws Refused {
        try {
            result(method, wanted, name);
            return true;
        } catch (Refused refused) {
            if (refused.code != StatusCode.Code.ALREADY_EXISTS) {
                throw refused;
            }
            return false;
        }
    }

    /** The configured timeout, shortened to the deadline of the current call. */
    Duration timeLimit() {
        return CallScope.current().remaining(ticker, timeout);
    }

    /** The message for a timeout with no known cause. */
    String timeoutMessage(String resource, Duration timeLimit) {
        return "%s: Pub/Sub at %s did not respond within %s"
                .formatted(resource, address, Durations.format(timeLimit));
    }

    private <Q, R> R result(UnaryCallable<Q, R> method, Q request, String resource) throws Refused {
        return result(method, request, resource, timeLimit());
    }

    private <Q, R> R result(
            UnaryCallable<Q, R> method, Q request, String resource, Duration timeLimit)
            throws Refused {
        var end = ticker.nanos() + timeLimit.toNanos();
        for (var pause = PAUSE.toNanos(); ; pause = Math.min(2 * pause, PAUSE_MAX.toNanos())) {
            var left = Duration.ofNanos(Math.max(1, end - ticker.nanos()));
            var context =
                    GrpcCallContext.createDefault()
                            .withTimeoutDuration(left)
                            .withRetryableCodes(Set.of());
            var sent = method.futureCall(request, context);
            try {
                var response = sent.get();
                aliveNanos = ticker.nanos();
                return response;
            } catch (ExecutionException failed) {
                var refused =
                        new Refused(
                                resource,
                                permission(request),
                                failed.getCause() == null ? failed : failed.getCause());
                leaveIfSilent(refused);
                long rest = end - ticker.nanos();
                if (!TRANSIENT.contains(refused.code) || rest <= RETRY_TIME_MIN.toNanos()) {
                    throw refused;
                }
                pause(resource, Duration.ofNanos(Math.min(pause, rest / 2)));
                channel.resetConnectBackoff();
            } catch (InterruptedException stopped) {
                sent.cancel(true);
                throw interrupted(resource, stopped);
            }
        }
    }

    /**
     * The <a href="https://docs.cloud.google.com/pubsub/docs/access-control">permission</a> of a
     * request.
     */
    private static String permission(Object request) {
        return switch (request) {
            case PublishRequest _ -> "pubsub.topics.publish";
            case Topic _ -> "pubsub.topics.create";
            case Subscription _ ->
                    "pubsub.subscriptions.create or pubsub.topics.attachSubscription";
            case GetSubscriptionRequest _ -> "pubsub.subscriptions.get";
            case DeleteSubscriptionRequest _ -> "pubsub.subscriptions.delete";
            default -> CONSUME;
        };
    }

    /** The library waits without end for a server that accepts a connection and says nothing. */
    private void leaveIfSilent(Refused refused) {
        var now = ticker.nanos();
        if (refused.code == StatusCode.Code.DEADLINE_EXCEEDED
                && now - aliveNanos >= timeout.toNanos()) {
            aliveNanos = now;
            channel.enterIdle();
        }
    }

    private void pause(String resource, Duration time) {
        try {
            ticker.sleep(time);
        } catch (InterruptedException stopped) {
            throw interrupted(resource, stopped);
        }
    }

    private Cancelled interrupted(String resource, InterruptedException stopped) {
        Thread.currentThread().interrupt();
        return new Cancelled("interrupted while waiting for Pub/Sub: " + resource, stopped);
    }

    @Override
    public void close() {
        topics.close();
        subscriptions.close();
        channel.shutdownNow();
    }

    /** A request that failed. */
    final class Refused extends Exception {

        private final StatusCode.Code code;
        private final String resource;
        private final String permission;

        Refused(String resource, String permission, Throwable cause) {
            super(cause);
            this.permission = permission;
            this.resource = resource;
            this.code = code(cause);
        }

        /** Whether an invalid message caused it, so that the rest of its batch may be accepted. */
        boolean isInvalidMessage() {
            return code == StatusCode.Code.INVALID_ARGUMENT;
        }

        boolean isMissing() {
            return code == StatusCode.Code.NOT_FOUND;
        }

        /** Whether it lasts until an operator acts. */
        boolean isLasting() {
            return REFUSALS.contains(code);
        }

        /**
         * As {@link #explained}, and reports a missing permission of this topic or subscription.
         */
        RuntimeException reportedFor(String name) {
            if (code == StatusCode.Code.PERMISSION_DENIED) {
                var _ = reports.unmet(name, Need.right(permission, resource));
            }
            return explained();
        }

        RuntimeException explained() {
            var cause = getCause();
            var text = "%s: Pub/Sub at %s ".formatted(resource, address);
            return switch (code) {
                case INVALID_ARGUMENT ->
                        new IllegalArgumentException(text + "refuses this: " + message(), cause);
                case UNAUTHENTICATED -> new Unreachable(text + unauthenticated(), cause);
                case PERMISSION_DENIED ->
                        new Unreachable(
                                text + "denies permission " + permission + ": " + message(), cause);
                case NOT_FOUND -> new Unreachable(text + "does not find it: " + message(), cause);
                default -> isUnsent() ? unreachable(text) : unknown(text);
            };
        }

        /** The root cause says most: the token server's response, or the TLS error. */
        private String unauthenticated() {
            var first = causes(getCause()).reduce((_, next) -> next).map(Throwable::getMessage);
            return (isUntrusted(getCause())
                            ? "is not trusted: see GDD_PUBSUB_TRUST: "
                            : "refuses the login in GDD_PUBSUB_CREDENTIALS: ")
                    + first.orElse("").replaceAll("\\s+", " ");
        }

        private ServiceException unreachable(String text) {
            return new Unreachable(text + "is unreachable: " + message(), getCause());
        }

        private ServiceException unknown(String text) {
            return new Unknown(text + "may not have executed it: " + message(), getCause());
        }

        private boolean isUnsent() {
            return causes(getCause())
                    .anyMatch(each ->
                            each instanceof ConnectException
                                    || each instanceof UnknownHostException);
        }

        private String message() {
            return String.valueOf(getCause() == null ? null : getCause().getMessage());
        }
    }
}
