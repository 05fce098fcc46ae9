package io.doudou.generator.read;

import io.doudou.generator.model.Success;

import java.util.Optional;

import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/** Unwraps the return types {@code Created} and {@code Reply}, which add a status and headers. */
final class Envelope {

    static final String CREATED = "io.doudou.service.Created";
    static final String REPLY = "io.doudou.service.Reply";

    private Envelope() {}

    static Success.Form of(TypeMirror result) {
        return switch (JavaNames.qualified(result)) {
            case CREATED -> Success.Form.CREATED;
            case REPLY -> Success.Form.REPLY;
            default -> Success.Form.PLAIN;
        };
    }

    /** The wrapped result type; empty for a raw type. */
    static Optional<? extends TypeMirror> value(TypeMirror result) {
        return ((DeclaredType) result).getTypeArguments().stream().findFirst();
    }

    /** Whether the response has only a status and headers, without a body. */
    static boolean isVoid(TypeMirror value) {
        return JavaNames.is(value, "java.lang.Void");
    }
}
