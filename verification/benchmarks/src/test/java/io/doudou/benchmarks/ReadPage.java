package io.doudou.benchmarks;

import io.doudou.codec.JsonReader;
import io.doudou.fault.Problems;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Measures the time and allocation of reading a page of ten users as JSON, with the generated codec
 * and by hand with Jackson's parser. Run by {@code dev/bench json}.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(2)
public class ReadPage {

    private final byte[] json =
            BaselineJson.bytes(new Users().pageUsers(new PageQuery(null, 3, 10)));

    @Benchmark
    public PageRet generatedCodec() {
        return JsonReader.read(json, "page", UserServiceJson.PAGE_RET, new Problems());
    }

    @Benchmark
    public PageRet jacksonByHand() throws IOException {
        return BaselineJson.page(json);
    }
}
