package io.doudou.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Places orders in a running shop, and reads from its database what became of them. Not
 * thread-safe.
 */
record ShopLoad(RunningShop shop) {

    private static final int CUSTOMERS = 16;
    private static final int CONNECTIONS_MAX = 400;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /**
     * One period of load.
     *
     * @param perSecond the orders that became {@code PAID} in it
     * @param costs the {@link ShopCosts} of each
     */
    record Period(double perSecond, Map<String, Double> costs) {

        /** For each order, of all processes but this one. */
        double cpuMillis() {
            return costs.getOrDefault(ShopCosts.CPU, 0.0);
        }

        /** The part of the JIT compilers in the machine's time. */
        double compiling() {
            return costs.getOrDefault(ShopCosts.COMPILING, 0.0)
                    * perSecond
                    / 1000
                    / Runtime.getRuntime().availableProcessors();
        }
    }

    /** Orders as fast as they are paid, with up to this many unpaid ones. */
    Period atCapacity(Duration time, int unpaidMax) throws IOException {
        var places = new Semaphore(0);
        var isOver = new AtomicBoolean();
        try (var customers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < CUSTOMERS; i++) {
                var _ = customers.submit(() -> orderInTurns(places, isOver));
            }
            try {
                return measure(() -> {
                    for (long end = System.nanoTime() + time.toNanos();
                            System.nanoTime() - end < 0;
                            Pause.of(Duration.ofMillis(100))) {
                        int room = (int) Math.max(0, unpaidMax - shop.unpaid());
                        places.drainPermits();
                        places.release(room);
                    }
                });
            } finally {
                isOver.set(true);
                places.release(CUSTOMERS);
            }
        }
    }

    private boolean orderInTurns(Semaphore places, AtomicBoolean isOver)
            throws InterruptedException {
        var idle = new ConcurrentLinkedDeque<PlainConnection>();
        for (places.acquire(); !isOver.get(); places.acquire()) {
            order(idle);
        }
        idle.forEach(ShopLoad::close);
        return true;
    }

    /** Orders at a fixed rate, however the shop responds. */
    Period atRate(double perSecond, Duration time) throws IOException {
        var idle = new ConcurrentLinkedDeque<PlainConnection>();
        var connections = new Semaphore(CONNECTIONS_MAX);
        try (var customers = Executors.newVirtualThreadPerTaskExecutor()) {
            return measure(() -> {
                long start = System.nanoTime();
                for (int i = 0; i < perSecond * time.toSeconds(); i++) {
                    Pause.until(start + (long) (i * 1e9 / perSecond));
                    if (connections.tryAcquire()) {
                        customers.execute(() -> {
                            order(idle);
                            connections.release();
                        });
                    }
                }
            });
        } finally {
            idle.forEach(ShopLoad::close);
        }
    }

    /** Places so many orders while payments cannot be stored, and then waits until all are paid. */
    Period withBacklog(int orders) throws IOException {
        return measure(() -> {
            try (var payments = shop.database().session("payments");
                    var customers = Executors.newVirtualThreadPerTaskExecutor()) {
                payments.run("begin; lock table t_payment");
                var idle = new ConcurrentLinkedDeque<PlainConnection>();
                for (int i = 0; i < CUSTOMERS; i++) {
                    customers.execute(
                            () -> IntStream.range(0, orders / CUSTOMERS).forEach(_ -> order(idle)));
                }
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            shop.awaitPayments();
        });
    }

    /** An order that fails shows in what is not paid. */
    private void order(Deque<PlainConnection> idle) {
        var customer = idle.poll();
        try {
            customer = customer == null ? shop.customer(TIMEOUT) : customer;
            shop.order(customer);
            idle.push(customer);
        } catch (IOException refused) {
            Optional.ofNullable(customer).ifPresent(ShopLoad::close);
        }
    }

    private static void close(PlainConnection customer) {
        try {
            customer.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /**
     * The time from the commit of an order to that of its payment, for the orders since this id.
     */
    double p99Millis(long firstId) {
        return shop.orders()
                .number(
                        """
                        select percentile_disc(0.99) within group (order by 1000 * extract(epoch from \
                        pg_xact_commit_timestamp(o.xmin) - pg_xact_commit_timestamp(l.xmin))) \
                        from t_order o join t_order_lines l on l.order_id = o.id and l.position = 0 where o.id >= %s\
                        """
                                .formatted(firstId));
    }

    long lastId() {
        return (long) shop.orders().number("select max(id) from t_order");
    }

    private Period measure(Runnable load) throws IOException {
        long firstId = lastId() - shop.unpaid() - 1000;
        var paid =
                "select count(*) from t_order where id >= %s and state = 'PAID'".formatted(firstId);
        double paidBefore = shop.orders().number(paid);
        var before = ShopCosts.of(shop);
        long start = System.nanoTime();
        load.run();
        double seconds = (System.nanoTime() - start) / 1e9;
        double orders = Math.max(1, shop.orders().number(paid) - paidBefore);
        return new Period(orders / seconds, ShopCosts.of(shop).since(before, orders));
    }
}
