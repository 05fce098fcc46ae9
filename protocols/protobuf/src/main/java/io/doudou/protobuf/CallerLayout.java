package io.doudou.protobuf;

import io.doudou.call.HeaderList;
import io.doudou.codec.MessageShape;
import io.doudou.codec.ProcedureShape;
import io.doudou.codec.layout.Layout;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/** The server's side of a {@link LayoutNegotiation}. */
public final class CallerLayout {

    private CallerLayout() {}

    /**
     * The descriptor of the caller's request if the caller has another layout; the response must
     * then be plain JSON. Empty if it has the same layout, or states none.
     *
     * @param target the service and procedure, as the request names them
     * @param isRepeatable whether the caller can repeat this kind of call
     * @throws Fault 412 when the request cannot be read by name
     */
    public static Optional<MessageShape> ifDifferent(
            HeaderList headers, String target, ProcedureShape own, boolean isRepeatable) {
        var stated = stated(headers, target);
        var layout = stated.isEmpty() ? null : Layout.of(own).orElse(null);
        if (layout == null || layout.matches(stated)) {
            return Optional.empty();
        }
        if (isRepeatable && !Layout.isDescribed(stated)) {
            throw new Fault(
                    412,
                    "layout.unknown",
                    "The caller has another version of the messages, and must describe it.");
        }
        try {
            return Optional.of(layout.requestOf(stated));
        } catch (Malformed unreadable) {
            throw incompatible(target, unreadable.getMessage());
        }
    }

    /** Whether the caller states a layout, and so is a Doudou program. */
    public static boolean isStated(HeaderList headers, String target) {
        return !stated(headers, target).isEmpty();
    }

    /** Whether the caller is to repeat the call with a description. The method has not run. */
    static boolean asksForDescription(Fault fault) {
        return fault.code().equals("layout.unknown");
    }

    static Fault incompatible(String target, @Nullable String reason) {
        return new Fault(412, "layout.incompatible", target + " was not called: " + reason + ".");
    }

    /** Programs in Go pass on the headers of their own callers, so the header names its call. */
    private static String stated(HeaderList headers, String target) {
        var header = headers.get(Layout.HEADER);
        return header != null
                        && header.startsWith(target)
                        && header.startsWith(" ", target.length())
                ? header.substring(target.length() + 1)
                : "";
    }
}
