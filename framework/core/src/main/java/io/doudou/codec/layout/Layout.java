package io.doudou.codec.layout;

import io.doudou.codec.MessageShape;
import io.doudou.codec.ProcedureShape;
import io.doudou.fault.Malformed;

import org.jspecify.annotations.Nullable;

import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The numbers, names and types of all fields and constants in the messages of a call or an event.
 * Thread-safe.
 *
 * <p>Protobuf sends numbers and leaves out zeros, so its bytes mean something only together with
 * the layout of their writer. A writer therefore states a fingerprint of its layout, and if
 * necessary a description. As in Apache Avro, a reader with another layout decodes the bytes with
 * that of the writer, and matches the values by name.
 */
public final class Layout {

    /** No release takes a header with this prefix for metadata, so none passes it on. */
    public static final String HEADER = "Micro-Layout";

    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final ProcedureShape shape;
    private final String fingerprint;

    /** A writer sends the same description with each message. */
    private volatile @Nullable Writer lastWriter;

    private record Writer(String stated, ProcedureShape shape) {}

    /** The layouts of the procedures that share a request, by their responses. */
    private record Cache(Map<MessageShape, Optional<Layout>> layouts) {}

    private Layout(ProcedureShape shape) {
        this.shape = shape;
        this.fingerprint = fingerprint(LayoutText.write(shape));
    }

    /** The layout of a procedure; empty unless its messages are derived from Java types. */
    public static Optional<Layout> of(ProcedureShape shape) {
        if (!shape.request().isFromJava()) {
            return Optional.empty();
        }
        var layouts =
                shape.request()
                        .derived(Cache.class, _ -> new Cache(new ConcurrentHashMap<>()))
                        .layouts();
        var known = layouts.get(shape.response());
        return known != null
                ? known
                : layouts.computeIfAbsent(shape.response(), _ -> Optional.of(new Layout(shape)));
    }

    /** The layout of an event, which counts as a request. */
    public static Optional<Layout> of(MessageShape event) {
        return of(new ProcedureShape(event, event));
    }

    /** Sixteen hexadecimal digits, which do not depend on the names of the types. */
    public String fingerprint() {
        return fingerprint;
    }

    /** Computes the fingerprint with a description after it; empty if that is too large. */
    public Optional<String> described() {
        return LayoutText.compress(LayoutText.write(shape)).map(text -> fingerprint + " " + text);
    }

    /** Whether a writer has stated more than its fingerprint. */
    public static boolean isDescribed(String stated) {
        return stated.indexOf(' ') >= 0;
    }

    /** Whether a writer has stated this very layout. */
    public boolean matches(String stated) {
        return stated.startsWith(fingerprint);
    }

    /**
     * The descriptor with which a writer has encoded its request.
     *
     * @throws Malformed when it has another layout, and the values cannot be matched by name
     */
    public MessageShape requestOf(String stated) {
        if (matches(stated)) {
            return shape.request();
        }
        var writer = lastWriter;
        if (writer == null || !writer.stated().equals(stated)) {
            writer = new Writer(stated, parse(stated));
            lastWriter = writer;
        }
        return writer.shape().request();
    }

    private ProcedureShape parse(String stated) {
        if (!isDescribed(stated)) {
            throw new Malformed(
                    "the sender has another version of the messages, and their layout is too large"
                            + " to describe: use JSON, or the same version on both sides");
        }
        var theirs = LayoutParser.parse(stated.substring(stated.indexOf(' ') + 1));
        Renames.refuse(theirs, shape);
        return theirs;
    }

    /** FNV-1a, because a cryptographic hash would load the security providers in the first call. */
    private static String fingerprint(String text) {
        long hash = FNV_OFFSET;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * FNV_PRIME;
        }
        return HexFormat.of().toHexDigits(hash);
    }
}
