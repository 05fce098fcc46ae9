package io.doudou.broker;

import io.doudou.codec.MessageShape;
import io.doudou.codec.binary.Encodings;
import io.doudou.codec.binary.OmittedValue;
import io.doudou.fault.Malformed;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;

/**
 * Decides for one subscription whether a value that an event's JSON lacks is a zero. It is only for
 * a sender that is known to leave out zeros, or that the receiver says so of. Thread-safe.
 */
final class MissingValues {

    static final String REMEDY =
            "if the sender leaves out zeros, subscribe with omittedAsZero(); otherwise make the"
                    + " value Optional, or give it a @Default";

    private static final Logger LOG = System.getLogger(Listeners.class.getName());

    private final boolean isDeclared;
    private final boolean isStrict;
    private final WarnOnce warning = new WarnOnce();
    private final WarnOnce warningOfOthers = new WarnOnce();

    /**
     * @param isDeclared whether the receiver says that its senders leave out zeros
     * @param isStrict false to fill in zeros for unknown senders too, with a warning
     */
    MissingValues(boolean isDeclared, boolean isStrict) {
        this.isDeclared = isDeclared;
        this.isStrict = isStrict;
    }

    /**
     * Converts the JSON of an event to that which its codec reads.
     *
     * @throws Malformed when it is not meant as such an event
     */
    byte[] complete(String topic, Message event, MessageShape shape, byte[] json) {
        var omitted = omitted(event, shape);
        if (omitted == OmittedValue.ABSENT) {
            return convert(omitted, shape, json);
        }
        var isMicro = EventOrigin.isFromGoMicro(event);
        var members = EventMembers.of(shape);
        var mayLackAll = isMicro || members.required().isEmpty();
        var hasAny =
                members.check(topic, json, isMicro, reason -> refuseOrWarn(reason, mayLackAll));
        return omitted == OmittedValue.DEFAULT_OR_ABSENT && hasAny && !isStrict
                ? withZeros(topic, shape, json)
                : convert(omitted, shape, json);
    }

    /**
     * A newer sender of go-micro leaves out all known members when they are zero, and any sender
     * may leave out optional ones.
     */
    private void refuseOrWarn(String reason, boolean mayLackAll) {
        if (isStrict || !mayLackAll) {
            throw new Malformed(reason);
        }
        if (warningOfOthers.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "{0}. Its values are read as zero or empty: if it is such an event, add its"
                        + " members to the record. With doudou.defaults 0.4.0, it is a dead letter",
                    reason);
        }
    }

    /** Whether nothing is known of how the sender of an event writes zeros. */
    boolean isUnknown(Message event) {
        return !isDeclared && EventOrigin.omitted(event) == OmittedValue.DEFAULT_OR_ABSENT;
    }

    /** The JSON of a message from a {@code .proto} file lacks its zeros by definition. */
    private OmittedValue omitted(Message event, MessageShape shape) {
        var known = EventOrigin.omitted(event);
        if (known != OmittedValue.DEFAULT_OR_ABSENT) {
            return known;
        }
        if (isDeclared) {
            return OmittedValue.ZERO;
        }
        return shape.isFromJava() ? known : OmittedValue.DEFAULT_OR_ZERO;
    }

    private byte[] withZeros(String topic, MessageShape shape, byte[] json) {
        var filled = convert(OmittedValue.DEFAULT_OR_ZERO, shape, json);
        if (!warning.wasGiven()
                && !Arrays.equals(filled, convert(OmittedValue.DEFAULT_OR_ABSENT, shape, json))
                && warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "an event of {0} lacks a value of {1}, which is read as zero: {2}. With"
                            + " doudou.defaults 0.4.0, such an event is a dead letter",
                    topic,
                    shape,
                    REMEDY);
        }
        return filled;
    }

    private static byte[] convert(OmittedValue omitted, MessageShape shape, byte[] json) {
        return Encodings.protobufJson(omitted).toJson(shape, json);
    }
}
