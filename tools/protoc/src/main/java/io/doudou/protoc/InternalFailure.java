package io.doudou.protoc;

import com.google.protobuf.Descriptors.GenericDescriptor;

import java.io.PrintWriter;
import java.io.StringWriter;

/** A defect of the plugin, with the position in the {@code .proto} file that it was working on. */
final class InternalFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    private InternalFailure(GenericDescriptor element, RuntimeException cause) {
        super(
                "%s: protoc-gen-doudou failed on %s; please report it: %s"
                        .formatted(
                                new ProtoSourceInfo(element.getFile()).position(element),
                                element.getFullName(),
                                trace(cause)),
                cause);
    }

    /** Does the work for an element, and blames that for any exception. */
    static void at(GenericDescriptor element, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException defect) {
            throw new InternalFailure(element, defect);
        }
    }

    private static String trace(RuntimeException cause) {
        var text = new StringWriter();
        cause.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
