package io.doudou.codec.binary;

import io.doudou.api.Internal;
import io.doudou.codec.MessageShape;
import io.doudou.codec.UnknownFields;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger.Level;

/** Warns where an encoding cannot keep unknown fields, once for each message type and cause. */
@Internal
public final class LostFields {

    private final WarnOnce reported = new WarnOnce();

    private LostFields() {}

    /** For an encoding that leaves out a JSON member, because it is no field of the message. */
    public static void notWritten(MessageShape shape, String member, String encoding) {
        if (member.equals(UnknownFields.MEMBER)) {
            warn(shape, "has unknown fields, which are dropped in " + encoding);
        }
    }

    /** For an encoding that identifies fields by name, and has received an unknown one. */
    public static void unknownMember(MessageShape shape) {
        warn(
                shape,
                "arrived with an unknown member, which is dropped because it has no field number");
    }

    private static void warn(MessageShape shape, String loss) {
        if (shape.keepsUnknownFields()
                && shape.derived(LostFields.class, _ -> new LostFields()).reported.isDue(loss)) {
            System.getLogger(LostFields.class.getName())
                    .log(
                            Level.WARNING,
                            "{0} {1}: update the .proto file, or call with protobuf, as gRPC does",
                            shape.name(),
                            loss);
        }
    }
}
