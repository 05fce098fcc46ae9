package io.doudou.http.overload;

import static io.doudou.http.overload.Simulation.PATIENT;
import static io.doudou.http.overload.Simulation.count;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.overload.Simulation.Backend;
import io.doudou.http.overload.Simulation.Call;
import io.doudou.http.overload.Simulation.OnHangUp;
import io.doudou.http.overload.Simulation.Result;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

/** Load shedding in simulated time: when it must act, and when it must not. */
@Tag("thorough")
class AdaptiveGateTest {

    /** More find rarer failures: {@code -Dseeds=25}. */
    private static final int SEEDS = Integer.getInteger("seeds", 1);

    private static final int SECOND = 1000;

    /**
     * Handlers of limited capacity. The work of a request varies by the fraction {@code spread}.
     */
    enum Kind {
        COMPUTING(256, 2, OnHangUp.GOES_ON, 14, 0.1),
        COMPUTING_UNEVENLY(256, 2, OnHangUp.GOES_ON, 14, 0.9),
        COMPUTING_ON_TWO_CARRIERS(2, 2, OnHangUp.GOES_ON, 14, 0.1),
        POOL(8, 8, OnHangUp.STOPS, 25, 0.5),
        SLOW_SERVICE(8, 8, OnHangUp.STOPS, 100, 0.2),
        SLOW_SERVICE_THAT_IGNORES_HANG_UPS(8, 8, OnHangUp.LEAVES_WORK, 100, 0.2);

        private final int slots;
        private final int cores;
        private final OnHangUp onHangUp;
        private final int work;
        private final double spread;

        Kind(int slots, int cores, OnHangUp onHangUp, int work, double spread) {
            this.slots = slots;
            this.cores = cores;
            this.onHangUp = onHangUp;
            this.work = work;
            this.spread = spread;
        }

        Simulation simulation(long seed) {
            return new Simulation(seed, new Backend(slots, cores, onHangUp));
        }

        double capacity() {
            return (double) cores * SECOND / work;
        }

        /** Callers at a multiple of the capacity. */
        Runnable load(Simulation in, double factor, int patience) {
            Runnable one =
                    () -> in.send(work * (1 + in.random.nextDouble(-spread, spread)), patience);
            return () -> in.atRate(factor * capacity(), one);
        }
    }

    @ParameterizedTest
    @EnumSource
    void atThreeTimesItsCapacityARouteServesMostOfItInTimeAndThenRecovers(Kind kind) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var run = kind.simulation(seed);
            run.run(15, kind.load(run, 3, SECOND));
            run.run(6, kind.load(run, 0.5, SECOND));
            run.run(1, () -> {});

            var overloaded = run.sent(5, 15);
            var took =
                    overloaded.stream()
                            .filter(AdaptiveGateTest::isServed)
                            .mapToInt(c -> c.took)
                            .sorted()
                            .toArray();
            assertThat(took.length / 10.0).as("seed " + seed).isGreaterThan(0.8 * kind.capacity());
            assertThat(took[took.length * 99 / 100]).as("seed " + seed).isLessThanOrEqualTo(300);
            assertThat(overloaded)
                    .filteredOn(c -> c.result == Result.REFUSED && c.sent > 8 * SECOND)
                    .isNotEmpty()
                    .allMatch(c -> c.took == 0);
            assertThat(run.sent(17, 21))
                    .as("seed " + seed)
                    .allMatch(c -> isServed(c) && !c.wasHeld);
            assertThat(run.gate.limit()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPUTING", "POOL", "SLOW_SERVICE"})
    void aSlightOverloadIsShedToo(Kind kind) {
        var run = kind.simulation(1);
        run.run(26, kind.load(run, 1.3, SECOND));

        assertThat(count(run.sent(15, 25), AdaptiveGateTest::isServed) / 10.0)
                .isGreaterThan(0.8 * kind.capacity());
    }

    /** Nothing is served in the queue that an outage leaves behind, so it gives no evidence. */
    @ParameterizedTest
    @ValueSource(doubles = {0.5, 3})
    void aFloodIsShedAfterAnOutage(double loadBefore) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var kind = Kind.SLOW_SERVICE;
            var run = kind.simulation(seed);
            run.run(6, kind.load(run, loadBefore, SECOND));
            run.run(
                    5,
                    () -> run.atRate(loadBefore * kind.capacity(), () -> run.send(3000, SECOND)));
            run.run(20, kind.load(run, 3, SECOND));

            assertThat(count(run.sent(25, 30), AdaptiveGateTest::isServed) / 5.0)
                    .as("seed " + seed)
                    .isGreaterThan(0.8 * kind.capacity());
        }
    }

    @Test
    void anOutageGetsNothingRefused() {
        var run = Kind.POOL.simulation(1);
        run.run(3, Kind.POOL.load(run, 0.5, SECOND));
        run.run(20, () -> run.atRate(160, () -> run.send(PATIENT, SECOND)));
        run.run(8, Kind.POOL.load(run, 0.5, SECOND));

        assertThat(run.calls).noneMatch(c -> c.result == Result.REFUSED);
        assertThat(run.sent(27, 30)).allMatch(c -> isServed(c) && !c.wasHeld);
    }

    @Test
    void aFewResponsesFromACacheDoNotHideAFlood() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var kind = Kind.SLOW_SERVICE;
            var run = kind.simulation(seed);
            Runnable cached = () -> run.atRate(kind.capacity() / 8, () -> run.send(0, SECOND));
            run.run(3, both(cached, kind.load(run, 0.5, SECOND)));
            run.run(16, both(cached, kind.load(run, 3, SECOND)));

            assertThat(count(run.sent(13, 18), AdaptiveGateTest::isServed) / 5.0)
                    .as("seed " + seed)
                    .isGreaterThan(0.8 * kind.capacity());
        }
    }

    @Test
    void theLimitIsLiftedWhenBurstsBelowTheCapacityFollowAFlood() {
        var kind = Kind.SLOW_SERVICE;
        var run = kind.simulation(1);
        run.run(8, kind.load(run, 3, SECOND));
        Runnable burstEachSecond =
                () -> {
                    for (int i = 0; run.now() % SECOND == 0 && i < 0.6 * kind.capacity(); i++) {
                        run.send(100, SECOND);
                    }
                };
        run.run(8, burstEachSecond);

        assertThat(run.sent(10, 16)).isNotEmpty().allMatch(AdaptiveGateTest::isServed);
    }

    @Test
    void theLimitIsLiftedWhenTheLoadStaysButItsCallersArePatient() {
        var run = Kind.POOL.simulation(1);
        run.run(6, Kind.POOL.load(run, 3, SECOND));
        assertThat(run.gate.limit()).isPresent();
        run.run(9, Kind.POOL.load(run, 2, PATIENT));

        assertUntouched(run.sent(13, 15));
    }

    @Test
    void aBurstThatPatientCallersWaitOutIsServedAlthoughAFewLeave() {
        var run = Kind.POOL.simulation(1);
        var patient = Kind.POOL.load(run, 3, PATIENT);
        var impatient = Kind.POOL.load(run, 0.1, SECOND);
        run.run(5, both(patient, impatient));
        run.run(11, () -> {});

        assertUntouched(run.calls);
        assertThat(run.calls)
                .filteredOn(c -> c.patience == PATIENT)
                .allMatch(AdaptiveGateTest::isServed);
    }

    @Test
    void tenThousandSleepersAreServedAlthoughHalfOfTheirCallersLeave() {
        var run = new Simulation(1, Backend.unlimited());
        Runnable sleeper = () -> run.send(2 * SECOND, run.random.nextBoolean() ? PATIENT : 1900);
        run.run(3, () -> run.atRate(5300, sleeper));

        assertUntouched(run.calls);
        assertThat(count(run.calls, c -> c.result == Result.OPEN)).isGreaterThan(10_000);
    }

    @Test
    void longPollsThatAreAbandonedOrGetEventsOfTheirOwnAreServed() {
        var means = List.of(300, 2000, 5000, 20_000);
        for (int seed = 0; seed < SEEDS * means.size(); seed++) {
            var meanMillis = means.get(seed % means.size());
            var run = new Simulation(seed, Backend.unlimited());
            var clients = new ArrayList<Call>();
            run.run(10, () -> poll(run, clients, () -> meanMillis * run.random.nextExponential()));

            assertUntouched(run.calls);
        }
    }

    @Test
    void longPollsThatAllGetTheSameEventAreServed() {
        for (int seed = 0; seed < SEEDS; seed++) {
            var run = new Simulation(seed, Backend.unlimited());
            var clients = new ArrayList<Call>();
            Runnable event = () -> clients.forEach(call -> call.work = 0);
            run.run(2, () -> poll(run, clients, () -> PATIENT));
            run.run(40, both(() -> poll(run, clients, () -> PATIENT), () -> run.atRate(1, event)));

            assertUntouched(run.calls);
        }
    }

    /**
     * 200 clients come within two seconds; each polls again at once, and gives up after a second.
     */
    private static void poll(Simulation run, List<Call> clients, DoubleSupplier untilEvent) {
        clients.replaceAll(call ->
                call.result == Result.OPEN ? call : run.send(untilEvent.getAsDouble(), SECOND));
        if (clients.size() < 200 && run.now() % 10 == 0) {
            clients.add(run.send(0, SECOND));
        }
    }

    @Test
    void aCallerThatHangsUpOnPurposeGetsNobodyRefusedOrHeld() {
        for (var hangUpAfter : List.of(1, 60, 150, 300, SECOND)) {
            var run = new Simulation(1, Backend.unlimited());
            Runnable honest = () -> run.send(100 * run.random.nextExponential(), PATIENT);
            Runnable hostile = () -> run.send(10 * SECOND, hangUpAfter);
            run.run(5, () -> run.atRate(50, honest));
            run.run(10, both(() -> run.atRate(50, honest), () -> run.atRate(500, hostile)));

            assertThat(count(run.calls, c -> c.wasHeld)).as("after " + hangUpAfter).isZero();
            assertUntouched(run.calls);
        }
    }

    /**
     * Their responses are too fast, too rare or too slow to count as a steady flow of prompt ones.
     */
    @ParameterizedTest
    @CsvSource({"2, 5", "20, 0.3", "700, 0.5"})
    void aFewPatientCallersAreNotHeldBecauseOfAnImpatientOne(int work, double perSecond) {
        for (int seed = 0; seed < SEEDS; seed++) {
            var run = new Simulation(seed, Backend.unlimited());
            Runnable patient = () -> run.atRate(perSecond, () -> run.send(work, PATIENT));
            for (int i = 0; i < 12; i++) {
                run.send(20, PATIENT);
                run.run(10, patient);
            }
            run.run(30, both(patient, () -> run.atRate(100, () -> run.send(PATIENT, SECOND))));

            assertUntouched(run.calls);
        }
    }

    @ParameterizedTest
    @CsvSource({"200, 0.3", "800, 0.7"})
    void cheapAndExpensiveRequestsThatOnlySleepAreNotRefusedAfterAnOutage(
            int expensive, double share) {
        for (int seed = 0; seed < Math.max(20, SEEDS); seed++) {
            var run = new Simulation(seed, Backend.unlimited());
            Runnable one = () -> run.send(run.random.nextDouble() < share ? expensive : 10, SECOND);
            run.run(3, () -> run.atRate(10, () -> run.send(10, SECOND)));
            run.run(2, () -> run.atRate(200, one));
            run.run(3 + seed % 4, () -> run.atRate(200, () -> run.send(PATIENT, SECOND)));
            run.run(10, () -> run.atRate(200, one));

            assertThat(count(run.calls, c -> c.result == Result.REFUSED))
                    .as("seed " + seed)
                    .isZero();
        }
    }

    @Test
    void aFloodOfCheapAndExpensiveRequestsIsShedAfterAnOutage() {
        var kind = Kind.SLOW_SERVICE;
        var run = kind.simulation(1);
        Runnable one = () -> run.send(run.random.nextDouble() < 0.3 ? 310 : 10, SECOND);
        run.run(6, () -> run.atRate(kind.capacity() / 2, one));
        run.run(5, () -> run.atRate(kind.capacity() / 2, () -> run.send(3000, SECOND)));
        run.run(26, () -> run.atRate(3 * kind.capacity(), one));

        assertThat(run.gate.limit()).isPresent();
        assertThat(count(run.sent(26, 36), AdaptiveGateTest::isServed) / 10.0)
                .isGreaterThan(0.8 * kind.capacity());
    }

    @Test
    void aRouteThatBecomesSlowWhateverItsLoadRefusesNothing() {
        var run = new Simulation(1, Backend.unlimited());
        Runnable one =
                () ->
                        run.send(
                                Math.min(1500, 50 + run.now() / 2.0),
                                run.random.nextInt(4) == 0 ? PATIENT : SECOND);
        run.run(30, () -> run.atRate(100, one));
        run.run(10, () -> {});

        assertThat(run.calls).noneMatch(c -> c.result == Result.REFUSED);
        assertThat(run.calls)
                .filteredOn(c -> c.patience == PATIENT)
                .allMatch(AdaptiveGateTest::isServed);
        assertThat(run.gate.limit()).isEmpty();
    }

    private static Runnable both(Runnable one, Runnable other) {
        return () -> {
            one.run();
            other.run();
        };
    }

    private static boolean isServed(Call call) {
        return call.result == Result.SERVED;
    }

    private static void assertUntouched(List<Call> calls) {
        assertThat(calls).isNotEmpty();
        assertThat(count(calls, c -> c.result == Result.REFUSED)).as("refused").isZero();
        assertThat(count(calls, c -> c.wasHeld)).as("held").isZero();
    }
}
