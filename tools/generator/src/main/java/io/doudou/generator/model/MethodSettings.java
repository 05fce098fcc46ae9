package io.doudou.generator.model;

import java.util.List;

/**
 * Optional settings of a method, from its annotations.
 *
 * @param mediaType from {@code @Content}, for a raw, custom JSON or empty result; else empty
 * @param resultOnWire the well-known protobuf message of the result; else empty
 * @param xmlType the XML media type that clients may request instead of JSON; empty if none
 * @param isMultipart whether the form is multipart even though it has no files
 * @param since the deprecation date; empty if unknown
 * @param sunset the removal date; empty if unknown
 * @param tags its own OpenAPI tags
 * @param security its OpenAPI security requirements; empty to inherit those of the interface
 * @param server the server to call; empty for the service's default
 * @param invalidStatus the response status for invalid requests
 * @param remote the settings for calling a third party
 * @param isPublic whether the gateway routes it
 * @param tool the name under which agents call it; empty if it is no tool
 * @param rpcName such as {@code hotel.Rooms/import}; empty if the Java names determine it
 * @param httpRules its further routes
 */
public record MethodSettings(
        String mediaType,
        String resultOnWire,
        String xmlType,
        boolean isMultipart,
        String since,
        String sunset,
        List<String> tags,
        List<Object> security,
        String server,
        int invalidStatus,
        RemoteSettings remote,
        boolean isPublic,
        String tool,
        String rpcName,
        List<String> httpRules) {

    /** The default response status for invalid requests. */
    public static final int DEFAULT_INVALID_STATUS = 400;

    /** The defaults. */
    public static final MethodSettings NONE =
            new MethodSettings(
                    "",
                    "",
                    "",
                    false,
                    "",
                    "",
                    List.of(),
                    List.of(),
                    "",
                    DEFAULT_INVALID_STATUS,
                    RemoteSettings.NONE,
                    false,
                    "",
                    "",
                    List.of());

    public MethodSettings {
        tags = List.copyOf(tags);
        httpRules = List.copyOf(httpRules);
        security = List.copyOf(security);
    }
}
