package io.doudou.cli;

import io.doudou.cli.kube.Kubelet;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.time.Instant;

/** Starts pods while the command waits for them. */
record KubeletTicker(Kubelet kubelet, String namespace) implements Ticker {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    @Override
    public long nanos() {
        return Ticker.system().nanos();
    }

    @Override
    public Instant now() {
        return Ticker.system().now();
    }

    @Override
    public void sleep(Duration duration) throws InterruptedException {
        kubelet.startPods(namespace);
        do {
            Ticker.system().sleep(POLL_INTERVAL);
        } while (kubelet.startPods(namespace));
    }
}
