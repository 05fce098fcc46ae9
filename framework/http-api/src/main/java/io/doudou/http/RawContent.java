package io.doudou.http;

import io.doudou.fault.Fault;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.MediaParameters;

import java.util.Arrays;

/** Checks the media type of a body that is not JSON. */
final class RawContent {

    private RawContent() {}

    /**
     * Checks a request.
     *
     * @throws Fault 415 for another media type, or a compressed body
     */
    static void check(Request request, String... types) {
        var headers = FieldList.of(request.headers());
        var sent = headers.get(HeaderNames.CONTENT_TYPE);
        if (!isOneOf(sent == null ? "" : sent, types)) {
            throw new Fault(
                    415,
                    "content-type.unsupported",
                    "The Content-Type must be " + String.join(" or ", types) + ".");
        }
        var coding = headers.get("Content-Encoding");
        if (coding != null && !coding.equalsIgnoreCase("identity")) {
            throw new Fault(
                    415,
                    "content-encoding.refused",
                    "This operation does not accept a compressed body.");
        }
    }

    static boolean isOneOf(String sent, String... types) {
        return Arrays.stream(types).anyMatch(type -> isOf(type, sent));
    }

    private static boolean isOf(String type, String sent) {
        var name = MediaParameters.type(sent);
        var wanted = MediaParameters.type(type);
        return wanted.equals("*/*")
                || wanted.equals(name)
                || (wanted.endsWith("/*")
                        && name.startsWith(wanted.substring(0, wanted.length() - 1)));
    }
}
