package io.doudou.wellknown;

import io.doudou.api.Api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names a message that the program puts into an {@link Any} or takes out of one. For the method
 * {@code ErrorInfo errorInfo()} of the interface {@code Details}, the compiler generates the {@code
 * AnyType} {@code DetailsTypes.ERROR_INFO}.
 */
@Api
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.CLASS)
public @interface Packed {

    /** The full name of the message in its {@code .proto} file: {@code google.rpc.ErrorInfo}. */
    String value();
}
