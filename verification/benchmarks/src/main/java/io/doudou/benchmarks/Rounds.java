package io.doudou.benchmarks;

/** Measures rounds of messages, through a broker or a plain client library. */
interface Rounds extends AutoCloseable {

    /** Sends {@code messages} from several publishers, and then {@code singles} one at a time. */
    Speed measure(int messages, int singles, int publishers) throws InterruptedException;

    @Override
    void close();
}
