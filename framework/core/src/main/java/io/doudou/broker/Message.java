package io.doudou.broker;

import io.doudou.api.Api;
import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;
import io.doudou.call.Tenant;
import io.doudou.work.Cancellation;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A published message: headers and a body in a format that publisher and subscriber agree on.
 * Immutable: bodies are copied, so no receiver can change what another one sees. Header names are
 * case-insensitive and keep their spelling.
 */
@Api
public final class Message {

    /** The maximum body size, which common brokers allow by default. */
    public static final int BODY_BYTES_MAX = 1 << 20;

    /** The maximum total length of all headers. */
    public static final int HEADER_CHARS_MAX = 64 * 1024;

    /** The header with the media type of the body. */
    public static final String CONTENT_TYPE = "Content-Type";

    /**
     * The header with the ordering key of an event, such as an order number. Where events are
     * delivered later or in parallel, those with the same key keep their order.
     */
    public static final String KEY = "Message-Key";

    /** The header that marks a {@linkplain #isTombstone tombstone}. */
    static final String TOMBSTONE = "Message-Tombstone";

    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x1f\\x7f]");

    private static final SortedMap<String, String> NO_HEADERS = copyHeaders(Map.of());

    private final SortedMap<String, String> header;
    private final byte[] body;
    private final int headerChars;
    private final Source source;

    /**
     * Where and when the broker's system stored the message, whether its writer is known, and
     * whether it was read from one of Doudou's own stores.
     */
    private record Source(
            @Nullable Instant time,
            int partition,
            @Nullable String offset,
            boolean isOfThisRelease,
            boolean isStored) {
        static final Source UNKNOWN = new Source(null, 0, null, false, false);
        static final Source THIS_RELEASE = new Source(null, 0, null, true, false);

        Source at(@Nullable Instant time, int partition, @Nullable String offset) {
            return new Source(time, partition, offset, isOfThisRelease, isStored);
        }

        Source stored() {
            return new Source(time, partition, offset, isOfThisRelease, true);
        }

        Source sent() {
            return isStored ? THIS_RELEASE.stored() : THIS_RELEASE;
        }
    }

    private Message(Message original, Source source) {
        this.header = original.header;
        this.body = original.body;
        this.headerChars = original.headerChars;
        this.source = source;
    }

    private Message(SortedMap<String, String> header, byte[] body) {
        this(header, body, Source.UNKNOWN);
    }

    private Message(SortedMap<String, String> header, byte[] body, Source source) {
        this.header = header;
        this.body = body;
        this.source = source;
        var chars = 0;
        for (var field : header.entrySet()) {
            check(field.getKey(), field.getValue());
            chars += field.getKey().length() + field.getValue().length();
        }
        if (chars > HEADER_CHARS_MAX) {
            throw new IllegalArgumentException(
                    "the header has " + chars + " characters, more than " + HEADER_CHARS_MAX);
        }
        this.headerChars = chars;
        if (body.length > BODY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the body has " + body.length + " bytes, more than " + BODY_BYTES_MAX);
        }
    }

    /** Creates a message without headers. */
    public static Message of(byte[] body) {
        return new Message(NO_HEADERS, body.clone());
    }

    /** Creates a message whose body is this text in UTF-8. */
    public static Message of(String body) {
        return new Message(NO_HEADERS, body.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Creates a message with headers.
     *
     * @throws IllegalArgumentException when a limit is exceeded, a name is blank, or a header has a
     *     control character
     */
    public static Message of(Map<String, String> header, byte[] body) {
        return new Message(header.isEmpty() ? NO_HEADERS : copyHeaders(header), body.clone());
    }

    /** Creates a {@linkplain #isTombstone tombstone} for this key. */
    public static Message tombstone(String key) {
        return of(Map.of(KEY, key, TOMBSTONE, "true"), new byte[0]);
    }

    /** Replaces control characters, which headers must not contain, with spaces. */
    public static String clean(String text) {
        return hasControl(text) ? CONTROL.matcher(text).replaceAll(" ") : text;
    }

    /** Returns a copy with this header added or replaced. */
    public Message with(String name, String value) {
        var more = copyHeaders(header);
        more.remove(name);
        more.put(name, value);
        return new Message(more, body, source);
    }

    /** Returns a copy with a header of any bytes, which Kafka and RabbitMQ get unchanged. */
    public Message withBytes(String name, byte[] value) {
        return with(name, BinaryHeaders.text(value));
    }

    /** Returns a copy with the text of this value as its key; itself for null. */
    Message keyed(@Nullable Object key) {
        return key == null ? this : with(KEY, key.toString());
    }

    /** Returns a copy without this header. */
    public Message without(String name) {
        var fewer = copyHeaders(header);
        fewer.remove(name);
        return new Message(fewer, body, source);
    }

    /** Returns the value of a header; the name is case-insensitive. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(header.get(name));
    }

    /** Returns all headers as an unmodifiable, case-insensitive map, sorted by name. */
    public SortedMap<String, String> header() {
        return Collections.unmodifiableSortedMap(header);
    }

    /** Returns the bytes of a header, which need not be text; that of {@link #KEY} too. */
    public Optional<byte[]> headerBytes(String name) {
        return header(name).map(BinaryHeaders::bytes);
    }

    /** The {@linkplain #KEY ordering key}. */
    public Optional<String> key() {
        return header(KEY);
    }

    /**
     * The id that the event got when it was published. It is the same in every queue and at each
     * delivery, also from an outbox and after a replay. A CloudEvent has its attribute {@code id},
     * which is unique within its source. Empty for the other events of other producers, and for
     * those of releases before 0.4.0.
     */
    public Optional<String> id() {
        return EventId.read(header, body).or(() -> CloudEvent.of(this).map(CloudEvent::id));
    }

    /** Like {@link #id}, but unique among all sources. */
    Optional<String> uniqueId() {
        return EventId.read(header, body).or(() -> CloudEvent.of(this).map(CloudEvent::uniqueId));
    }

    /**
     * Whether it says that its key has no value any more, as a record without a value does in
     * Kafka. It has no body, and the header {@code Message-Tombstone}.
     */
    public boolean isTombstone() {
        return body.length == 0 && header.containsKey(TOMBSTONE);
    }

    /** Whether the body contains this word of ASCII letters. */
    boolean mentions(String word) {
        return new String(body, StandardCharsets.ISO_8859_1).contains(word);
    }

    /** When the message was published or stored; empty where the broker does not tell. */
    public Optional<Instant> time() {
        return Optional.ofNullable(source.time());
    }

    /** The partition that it was read from; 0 in systems without partitions. */
    public int partition() {
        return source.partition();
    }

    /**
     * Its position in the broker's system, the same at each delivery: the offset in a partition of
     * Kafka, a sequence number or an id elsewhere. Empty where the broker has none.
     */
    public Optional<String> offset() {
        return Optional.ofNullable(source.offset());
    }

    /** Returns a copy with a {@link #time}, for broker implementations. Publishing ignores it. */
    public Message withTime(Instant time) {
        return new Message(this, source.at(time, source.partition(), source.offset()));
    }

    /**
     * Returns a copy with an {@link #offset}, for broker implementations. Publishing ignores it.
     */
    public Message withOffset(int partition, String offset) {
        return new Message(this, source.at(source.time(), partition, offset));
    }

    /** A copy of the body. */
    public byte[] body() {
        return body.clone();
    }

    /** The length of the body. */
    public int bodyBytes() {
        return body.length;
    }

    /** The size of the message: characters of its headers and bytes of its body. */
    public int bytes() {
        return headerChars + body.length;
    }

    /** The body read as UTF-8. */
    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /**
     * Returns a copy with the metadata of a call added, and an {@link #id} if it is a new event;
     * other headers are kept. Brokers call it when they publish.
     */
    public Message sentIn(CallScope scope) {
        var isNew = EventId.isDue(this, source.isStored());
        if (!Work.isInTransaction()) {
            Cancellation.noteWrite();
        } else if (isNew) {
            Work.beforeEvent();
        }
        // A stored message keeps its tenant, or its lack of one, in whichever work it is passed on.
        var attribution = source.isStored() ? Map.<String, String>of() : Attribution.headers(scope);
        if (!isNew
                && attribution.isEmpty()
                && scope.equals(CallScope.NONE)
                && RecordedStep.of(scope) == null) {
            return ofThisRelease();
        }
        var sent = MessageScopeHeaders.write(scope, copyHeaders(header));
        attribution.forEach((name, value) -> sent.putIfAbsent(name, value));
        if (isNew) {
            // A received event that is published again has the headers of its first publisher.
            sent.putAll(attribution);
            if (Objects.equals(Tenant.ALL, Attribution.of(scope).tenant())) {
                // No receiver takes it for a tenant, but it tells the event from those before
                // tenants.
                sent.putIfAbsent(Attribution.TENANT_HEADER, Tenant.ALL.id());
            }
            EventId.write(sent, body);
        }
        return new Message(sent, body, source.sent());
    }

    /** Returns a copy, without time and offset, that no earlier release has published. */
    Message ofThisRelease() {
        return source == Source.THIS_RELEASE ? this : new Message(this, source.sent());
    }

    /** Returns a copy that has been published before, and so gets no id when it is passed on. */
    Message stored() {
        return new Message(this, source.stored());
    }

    /**
     * The headers that {@link #scope} leaves out, though they may be an earlier release's metadata.
     */
    List<String> doubtfulHeaders() {
        return source.isOfThisRelease() ? List.of() : MessageScopeHeaders.doubtful(header);
    }

    /** The scope of the call that published the message, without a deadline. */
    public CallScope scope() {
        return MessageScopeHeaders.read(header);
    }

    @Override
    public String toString() {
        return header + " and " + body.length + " bytes";
    }

    private static SortedMap<String, String> copyHeaders(Map<String, String> header) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(header);
        return headers;
    }

    private static void check(String name, String value) {
        if (name.isBlank() || hasControl(name) || hasControl(value)) {
            // The value is not shown: it may be a credential.
            throw new IllegalArgumentException(
                    "the header \""
                            + clean(name)
                            + "\" must have a name and no control characters");
        }
    }

    static boolean hasControl(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) == 0x7f) {
                return true;
            }
        }
        return false;
    }
}
