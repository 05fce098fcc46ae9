package io.doudou.broker;

import io.doudou.call.Attribution;
import io.doudou.call.CallScope;
import io.doudou.call.RecordedStep;
import io.doudou.codec.layout.Layout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Converts a call scope to message headers: request id and trace use the same headers as in HTTP,
 * and metadata become plain headers, as in go-micro. The deadline is not sent, because the
 * publisher does not wait for receivers.
 *
 * <p>The headers of other producers describe their message, and must not travel on with the calls
 * of its receiver. So {@link #METADATA} names the headers that are metadata. Without it, plain
 * headers are metadata only in a message of go-micro, which has headers that begin with {@code
 * Micro-}, or if they are spelled as this class writes them and either the message has a request
 * id, as those of earlier releases do, or they begin with {@code X-}, as those that Go programs set
 * by hand. Other headers that an earlier release can have written for metadata are {@linkplain
 * #doubtful doubtful}: they count in Doudou's own stores (see {@link StoredMessages}), and cause a
 * warning elsewhere.
 */
final class MessageScopeHeaders {

    private static final String REQUEST_ID = "X-Request-ID";
    private static final String TRACE_PARENT = "traceparent";
    private static final String TRACE_STATE = "tracestate";

    /** The names of the metadata, in lower case and separated by commas. */
    static final String METADATA = "Micro-Metadata";

    /** Begins a list that only a store has added. All releases ignore the empty name before it. */
    private static final String MARK = ",";

    /** Headers that describe the message or its routing, in lower case; they are not metadata. */
    private static final Set<String> RESERVED_HEADERS =
            Set.of(
                    "accept",
                    "accept-encoding",
                    "connection",
                    "content-encoding",
                    "content-length",
                    "content-type",
                    "doudou-actor-authorization",
                    "doudou-tenant-authorization",
                    "doudou-trace",
                    "host",
                    "local",
                    "message-key",
                    "message-tombstone",
                    "remote",
                    "timeout",
                    TRACE_PARENT,
                    TRACE_STATE,
                    "transfer-encoding",
                    "user-agent",
                    "x-request-id");

    private MessageScopeHeaders() {}

    static SortedMap<String, String> write(CallScope scope, SortedMap<String, String> header) {
        if (!scope.requestId().isEmpty()) {
            header.putIfAbsent(REQUEST_ID, scope.requestId());
        }
        if (!scope.metadata().isEmpty()) {
            var names = names(header.getOrDefault(METADATA, ""));
            scope.metadata().keySet().forEach(name -> names.add(name.toLowerCase(Locale.ROOT)));
            header.put(METADATA, String.join(",", names));
        }
        var step = RecordedStep.of(scope);
        if (step != null) {
            // A message that is published again belongs to the step that does so.
            header.put(RecordedStep.HEADER, Message.clean(step.header()));
        }
        scope.traceParent().ifPresent(value -> header.putIfAbsent(TRACE_PARENT, value));
        scope.traceState().ifPresent(value -> header.putIfAbsent(TRACE_STATE, value));
        scope.metadata()
                .forEach((name, value) -> {
                    // A caller's metadata must not turn a message into a deletion.
                    if (!name.equalsIgnoreCase(Message.TOMBSTONE)) {
                        header.putIfAbsent(capitalized(name), Message.clean(value));
                    }
                });
        return header;
    }

    static CallScope read(SortedMap<String, String> header) {
        if (header.isEmpty()) {
            return CallScope.NONE;
        }
        var metadata = new LinkedHashMap<String, String>();
        var wasSent = metadataTest(header);
        for (var field : header.entrySet()) {
            var name = field.getKey().toLowerCase(Locale.ROOT);
            if (wasSent.test(field.getKey())
                    && isMetadata(name)
                    && !BinaryHeaders.isBinary(field.getValue())) {
                metadata.put(name, field.getValue());
            }
        }
        var scope =
                new CallScope(
                        header.getOrDefault(REQUEST_ID, ""),
                        OptionalLong.empty(),
                        Optional.ofNullable(header.get(TRACE_PARENT)),
                        Optional.ofNullable(header.get(TRACE_STATE)),
                        Map.copyOf(metadata));
        var attributed = Attribution.ofHeaders(header).in(scope);
        var step = header.get(RecordedStep.HEADER);
        return step == null ? attributed : new RecordedStep.Received(step).in(attributed);
    }

    /**
     * The headers that are not read as metadata, but are spelled as the first releases wrote it:
     * they capitalized a name and kept its other letters. Spring and Debezium begin the names of
     * their own headers with two underscores.
     */
    static List<String> doubtful(SortedMap<String, String> header) {
        if (header.isEmpty() || header.containsKey(METADATA)) {
            return List.of();
        }
        var wasSent = metadataTest(header);
        var names = new ArrayList<String>(0);
        header.forEach((name, value) -> {
            if (isMetadata(name.toLowerCase(Locale.ROOT))
                    && !wasSent.test(name)
                    && name.equals(capitalized(name))
                    && !name.startsWith("__")
                    && !CallScope.isCredential(name)
                    && !BinaryHeaders.isBinary(value)) {
                names.add(name);
            }
        });
        return Collections.unmodifiableList(names);
    }

    /** A value for {@link #METADATA} by which the doubtful headers are metadata too. */
    static String listWithDoubtful(SortedMap<String, String> header) {
        var names = new TreeSet<>(read(header).metadata().keySet());
        doubtful(header).forEach(name -> names.add(name.toLowerCase(Locale.ROOT)));
        return String.join(",", names);
    }

    /**
     * The value for {@link #METADATA} that these headers need beside an {@link EventId}, if any.
     * Earlier releases take a message with that header and no list for one of go-micro, in which
     * all headers are metadata.
     */
    static Optional<String> listForEarlierReleases(SortedMap<String, String> header) {
        return header.containsKey(METADATA) || !hasCustomHeader(header)
                ? Optional.empty()
                : Optional.of(String.join(",", new TreeSet<>(read(header).metadata().keySet())));
    }

    /** A value for {@link #METADATA} that changes nothing, and can be told from a real one. */
    static String mark(SortedMap<String, String> header) {
        return MARK + String.join(",", read(header).metadata().keySet());
    }

    /** Whether a header is neither metadata nor one that describes the message or its routing. */
    static boolean hasCustomHeader(SortedMap<String, String> header) {
        return header.keySet().stream()
                .filter(name -> isMetadata(name.toLowerCase(Locale.ROOT)))
                .anyMatch(metadataTest(header).negate());
    }

    static boolean isMarked(SortedMap<String, String> header) {
        return header.getOrDefault(METADATA, "").startsWith(MARK);
    }

    /** Tells by the name of a header whether the publisher can have sent it as metadata. */
    private static Predicate<String> metadataTest(SortedMap<String, String> header) {
        var listed = header.get(METADATA);
        if (listed != null) {
            return names(listed)::contains;
        }
        // The names are sorted ignoring case, and the full stop follows the hyphen.
        if (header.subMap("micro-", "micro.").size()
                > (header.containsKey(Layout.HEADER) ? 1 : 0)
                        + (header.containsKey(EventId.HEADER) ? 1 : 0)) {
            return _ -> true;
        }
        var hasRequestId = header.containsKey(REQUEST_ID);
        return name ->
                (hasRequestId || name.startsWith("X-"))
                        && Character.isLetter(name.charAt(0))
                        && name.equals(capitalized(name.toLowerCase(Locale.ROOT)));
    }

    private static Set<String> names(String list) {
        var names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(List.of(list.split(",")));
        names.remove("");
        return names;
    }

    private static boolean isMetadata(String name) {
        return !RESERVED_HEADERS.contains(name)
                && !name.startsWith(":")
                && !name.startsWith("micro-")
                && !name.startsWith("amqp_")
                && !name.startsWith(DeadLetter.PREFIX);
    }

    /** {@code x-user-id} as {@code X-User-Id}: the form that receivers written in Go look for. */
    private static String capitalized(String name) {
        var text = new StringBuilder(name);
        for (int i = 0; i < text.length(); i++) {
            if (i == 0 || text.charAt(i - 1) == '-') {
                text.setCharAt(i, Character.toUpperCase(text.charAt(i)));
            }
        }
        return text.toString();
    }
}
