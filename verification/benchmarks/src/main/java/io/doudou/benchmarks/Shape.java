package io.doudou.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.codec.JsonWriter;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One kind of traffic.
 *
 * @param perSecond the rate of requests; 0 for as many as the server takes
 * @param options those of {@code h2load}; {@code COUNT} is the number of requests
 */
record Shape(String name, BenchRequest request, int perSecond, String options) {
    private static final BenchRequest GET = BenchRequest.getUser();

    static final List<Shape> PLAIN =
            List.of(
                    new Shape("get", GET, 0, "--h1 -c64"),
                            new Shape("post", exchange(1, 10), 0, "--h1 -c64"),
                    new Shape("back70", exchange(1, 1_100), 0, "--h1 -c16"),
                            new Shape("back700", exchange(1, 10_500), 0, "--h1 -c16"),
                    new Shape("sent40", exchange(630, 1), 0, "--h1 -c16"),
                            new Shape("sent400", exchange(6_000, 1), 0, "--h1 -c16"),
                    new Shape("one", GET, 0, "--h1 -c1"),
                            new Shape("paced", GET, 100, "--h1 -c1 --rps=100"),
                    new Shape("many", GET, 0, "--h1 -c2000"), new Shape("h2", GET, 0, "-c4 -m16"));

    static final List<Shape> ENCRYPTED =
            List.of(
                    new Shape("tls", GET, 0, "--h1 -c64"),
                    new Shape("tls_h2", GET, 0, "-c4 -m16"),
                    new Shape("tls_back70", exchange(1, 1_100), 0, "--h1 -c16"),
                    new Shape("tls_new", GET, 200, "--h1 -cCOUNT -r1 --rate-period=5ms"));

    static final List<Shape> PROXIED = List.of(new Shape("gateway", GET, 0, "--h1 -c64"));

    private static BenchRequest exchange(int sent, int back) {
        var users = IntStream.range(0, sent).mapToObj(User::of).toList();
        var body =
                JsonWriter.write(
                        ShapesServiceJson.EXCHANGE, new ShapesService.Exchange(users, back));
        return new BenchRequest("POST", "/exchange", new String(body, UTF_8));
    }

    /** Each connection needs a request. */
    int requestsMin() {
        return options.contains("-c2000") ? 2_000 : 64;
    }
}
