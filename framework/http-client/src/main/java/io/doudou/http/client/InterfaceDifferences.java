package io.doudou.http.client;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.UnknownConstants;
import io.doudou.http.Call;
import io.doudou.http.Outgoing;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.text.MeantRoute;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.Map;

/**
 * Tolerates the differences between a client's interface and its service's that only later defaults
 * refuse, or that third parties often have, and warns once for each method. Thread-safe.
 */
final class InterfaceDifferences {

    private static final Logger LOG = System.getLogger(TypedClient.class.getName());

    private static final int WARNINGS_MAX = 1000;
    private static final String UNKNOWN_CONSTANT =
            "{0} of {1}: {2} is an unknown constant, and is read as absent; give the enum one with"
                    + " @IfUnknown, or the call fails with the defaults of 0.3.0";
    private static final String FIXED_SEGMENT =
            "{0} of {1}: the service has a variable for a fixed segment of {2}; declare the"
                    + " variable, or the call fails with the defaults of 0.3.0";
    private static final String NO_BODY =
            "{0} of {1}: a {2} without a body is read as an empty list or map; to tell them apart,"
                    + " declare the result @Nullable";

    private static final String RETRIED_BY_NAME =
            "{0} of {1} is retried because its name makes it a {2}; if it is safe to run twice,"
                + " give it an idempotency_level in the .proto file, because the defaults of 0.4.0"
                + " retry only such methods";

    private final String service;
    private final boolean retriesByName;
    private final boolean refusesConstants;
    private final boolean refusesSegments;
    private final WarnOnce warned = new WarnOnce(WARNINGS_MAX);

    InterfaceDifferences(String service, Settings settings) {
        this.service = service;
        this.retriesByName = !StricterRule.PROTO_READS_NOT_RETRIED.binds(settings);
        this.refusesConstants = StricterRule.UNKNOWN_OPTIONAL_CONSTANTS.binds(settings);
        this.refusesSegments = StricterRule.FIXED_SEGMENT_FOR_VARIABLE.binds(settings);
    }

    /**
     * The request of a call. Only a {@code GET} from a {@code .proto} file can be not idempotent.
     */
    Outgoing request(Call call) {
        var request = call.outgoing();
        if (!retriesByName || request.idempotent() || !request.method().equals("GET")) {
            return request;
        }
        warn(RETRIED_BY_NAME, request, request.method());
        return call.idempotent().outgoing();
    }

    /** The codec for the response to a request. */
    <T extends @Nullable Object> JsonCodec<T> codec(Outgoing request, JsonCodec<T> codec) {
        return refusesConstants
                ? codec
                : UnknownConstants.asAbsent(codec, path -> warn(UNKNOWN_CONSTANT, request, path));
    }

    /** Lets a node tell a caller's own interface from a newer version of the node's. */
    void nameInterface(Outgoing request) {
        var meant = refusesSegments ? null : request.headers().get(MeantRoute.HEADER);
        if (meant != null && request.invocation().isPresent()) {
            var procedure = request.invocation().get().procedure();
            request.headers().set(MeantRoute.HEADER, MeantRoute.withInterface(meant, procedure));
        }
    }

    /** Warns if the node took a fixed segment for a variable. */
    void noteRoute(Outgoing request, NodeResponse response) {
        if (!refusesSegments
                && MeantRoute.VARIABLE.equals(response.headers().get(MeantRoute.HEADER))) {
            var meant = String.valueOf(request.headers().get(MeantRoute.HEADER));
            warn(FIXED_SEGMENT, request, MeantRoute.route(meant));
        }
    }

    /**
     * Returns the result of a third party's response, and warns if it stands for a missing body.
     */
    <T extends @Nullable Object> T noteResult(Outgoing request, NodeResponse response, T result) {
        if ((result instanceof Collection<?> || result instanceof Map<?, ?>)
                && response.status() != 204
                && response.content() instanceof NodeResponse.Whole whole
                && whole.bytes().length == 0) {
            warn(NO_BODY, request, String.valueOf(response.status()));
        }
        return result;
    }

    private void warn(String format, Outgoing request, String place) {
        if (warned.isDue(request.name() + format)) {
            LOG.log(Level.WARNING, format, request.name(), service, place);
        }
    }
}
