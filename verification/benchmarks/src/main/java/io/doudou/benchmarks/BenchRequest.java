package io.doudou.benchmarks;

import java.nio.charset.StandardCharsets;

/**
 * The HTTP request that a benchmark sends repeatedly.
 *
 * @param body JSON, empty for none
 */
record BenchRequest(String method, String path, String body) {

    /** For a server that counts as ready once it accepts connections, such as one with TLS. */
    static final BenchRequest NONE = new BenchRequest("", "", "");

    /** Asks for ten users, with a body of about a hundred bytes. */
    static BenchRequest postPage() {
        return new BenchRequest(
                "POST",
                "/page/users",
                """
                {"filter":"name like any of the usual ones, padded to a hundred bytes","pageNo":3,"size":10}\
                """);
    }

    static BenchRequest getUser() {
        return get("/user?id=7");
    }

    static BenchRequest get(String path) {
        return new BenchRequest("GET", path, "");
    }

    /** The whole request as bytes on the wire. */
    byte[] bytes(int port, String... headers) {
        var head = new StringBuilder(method + " " + path + " HTTP/1.1\r\n");
        head.append("Host: 127.0.0.1:").append(port).append("\r\n");
        for (var header : headers) {
            head.append(header).append("\r\n");
        }
        var content =
                body.isEmpty()
                        ? ""
                        : "Content-Type: application/json\r\nContent-Length: "
                                + body.getBytes(StandardCharsets.UTF_8).length
                                + "\r\n";
        return (head + content + "\r\n" + body).getBytes(StandardCharsets.UTF_8);
    }
}
