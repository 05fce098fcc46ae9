package io.doudou.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.doudou.call.once.OnceScope;
import io.doudou.fault.Fault;
import io.doudou.release.ReleaseNumber;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A task has the context of the code that wants it done, and never that of another. */
class ParallelTest {

    private static final Caller ADA = Caller.named("ada");
    private static final Caller BOB = Caller.named("bob");

    @Test
    void bothCallsHaveTheirCaller() {
        Supplier<String> name = () -> Caller.current().name();

        assertThat(ADA.<String, RuntimeException>call(() -> fight(name, name)))
                .isEqualTo("ada against ada");
    }

    private static String fight(Supplier<String> heroes, Supplier<String> villains) {
        // region: calls
        var hero = CompletableFuture.supplyAsync(heroes::get, Parallel.executor());
        var villain = CompletableFuture.supplyAsync(villains::get, Parallel.executor());
        return hero.join() + " against " + villain.join();
        // endregion
    }

    @Test
    void aSharedPoolRunsEachTaskAsItsSubmitter() throws Exception {
        try (var pool = ADA.call(() -> Parallel.on(Executors.newSingleThreadExecutor()))) {
            assertThat(ADA.call(() -> pool.submit(Caller::current)).get()).isEqualTo(ADA);
            assertThat(BOB.call(() -> pool.submit(Caller::current)).get()).isEqualTo(BOB);
            assertThat(pool.submit(Caller::current).get()).isEqualTo(Caller.UNKNOWN);
        }
    }

    @Test
    void aChainOfStagesKeepsItsCaller() throws Exception {
        var last =
                ADA.call(() -> {
                    var executor = Parallel.executor();
                    return supplyAsync(() -> 1, executor)
                            .thenComposeAsync(_ -> supplyAsync(() -> 2, executor), executor)
                            .thenApplyAsync(_ -> Caller.current(), executor);
                });

        assertThat(last.get()).isEqualTo(ADA);
    }

    @Test
    void aSharedExecutorRejectsAStageUnlessItIsWrappedAgain() throws Exception {
        var shared = Parallel.executor();
        var rate = new CompletableFuture<Integer>();
        var unclear = ADA.call(() -> rate.thenApplyAsync(_ -> Caller.current(), shared));
        var clear = ADA.call(() -> rate.thenApplyAsync(_ -> Caller.current(), Parallel.on(shared)));

        BOB.run(() -> rate.complete(1));

        assertThatThrownBy(unclear::get).hasMessageContaining("create it where you add the stage");
        assertThat(clear.get()).isEqualTo(ADA);
    }

    @Test
    void anExecutorOfOneTenantRejectsTheStagesOfTheNext() throws Exception {
        var acme = Tenant.of("acme");
        var kept = acme.call(Parallel::executor);
        Supplier<CompletableFuture<Tenant>> stage =
                () -> completedFuture(1).thenApplyAsync(_ -> Tenant.current(), kept);

        assertThat(acme.call(stage::get).get()).isEqualTo(acme);
        assertThatThrownBy(() -> Tenant.of("bolt").call(stage::get).get())
                .hasMessageContaining("create it where you add the stage");
    }

    @Test
    void anExecutorThatOneRequestHasLeftRejectsEvenTheFirstStageOfAnother() {
        var ofUser = ADA.call(Parallel::executor);
        var ofTenant = Tenant.of("acme").call(Parallel::executor);
        var done = completedFuture(1);

        assertThatThrownBy(() ->
                        BOB.call(() -> done.thenApplyAsync(_ -> Caller.current(), ofUser)).get())
                .hasMessageContaining("create it where you add the stage");
        assertThatThrownBy(() ->
                        Tenant.of("bolt")
                                .call(() -> done.thenApplyAsync(_ -> Tenant.current(), ofTenant))
                                .get())
                .hasMessageContaining("create it where you add the stage");
    }

    private static final class Statics {
        static final Executor KEPT = Parallel.executor();
    }

    private static Executor ofLastRelease() {
        return new ContextExecutor(
                Runnable::run, new ClassDefaults(_ -> ReleaseNumber.of("0.6.0").orElseThrow()));
    }

    private static final class EarlierStatics {
        static final Executor KEPT = ofLastRelease();
    }

    @Test
    void withEarlierDefaultsTheStageOfAnotherUserRunsAsThatUser() throws Exception {
        for (var kept :
                List.of(ADA.call(() -> ofLastRelease()), ADA.call(() -> EarlierStatics.KEPT))) {
            var stage =
                    BOB.call(() -> completedFuture(1).thenApplyAsync(_ -> Caller.current(), kept));

            assertThat(stage.get()).isEqualTo(BOB);
        }
    }

    @Test
    void withEarlierDefaultsAStaticExecutorRunsALaterStageAsNobody() throws Exception {
        var kept = ADA.call(() -> EarlierStatics.KEPT);
        var response = new CompletableFuture<Integer>();
        var stage =
                BOB.call(() -> response.thenApplyAsync(_ -> CallScope.current().caller(), kept));

        ADA.run(() -> response.complete(1));

        assertThat(stage.get()).isEqualTo(Caller.UNKNOWN);
    }

    @Test
    void aStaticExecutorKeepsNothingOfTheRequestThatHasLoadedItsClass() throws Exception {
        var kept = ADA.call(() -> Statics.KEPT);
        var response = new CompletableFuture<Integer>();
        var stage =
                BOB.call(() -> response.thenApplyAsync(_ -> CallScope.current().caller(), kept));

        response.complete(1);

        assertThat(stage.get()).isEqualTo(Caller.UNKNOWN);
    }

    @Test
    void aStageKeepsItsCallerAfterATaskAndAStageOfAnother() throws Exception {
        var loaded = new CompletableFuture<Integer>();
        var rate =
                BOB.call(() ->
                        supplyAsync(loaded::join, Parallel.executor())
                                .thenApplyAsync(it -> it, Parallel.executor()));
        var stage = ADA.call(() -> rate.thenApplyAsync(_ -> Caller.current(), Parallel.executor()));

        loaded.complete(1);

        assertThat(stage.get()).isEqualTo(ADA);
    }

    @Test
    void aStageKeepsItsTenantAfterTheFutureOfAnother() throws Exception {
        var rate = new CompletableFuture<Integer>();
        var stage =
                Tenant.of("acme")
                        .call(() -> {
                            var own = Parallel.executor();
                            return rate.thenApplyAsync(it -> it, own)
                                    .thenApplyAsync(_ -> Tenant.current(), own);
                        });

        Tenant.of("bolt").run(() -> rate.complete(1));

        assertThat(stage.get()).isEqualTo(Tenant.of("acme"));
    }

    @Test
    void codeWithoutAContextMayUseStages() throws Exception {
        try (var pool = Parallel.on(ForkJoinPool.commonPool())) {
            assertThat(supplyAsync(() -> 1, pool).thenApplyAsync(it -> it + 1, pool).get())
                    .isEqualTo(2);
        }
    }

    @Test
    void aLazyStreamHasItsCreatorAndItsReaderKeepsItsOwn() {
        var names = ADA.call(() -> Stream.of(1).map(_ -> Caller.current().name()));

        assertThat(
                        BOB.<List<String>, RuntimeException>call(
                                () -> names.map(it -> it + " " + Caller.current().name()).toList()))
                .containsExactly("ada bob");
    }

    @Test
    void aLazyStreamOfAScopeKeepsItsTenant() {
        var ofAcme = Tenant.of("acme").call(CallScope::current);
        var tenants = ofAcme.call(() -> Stream.of(1).map(_ -> Tenant.current().id()));

        assertThat(Tenant.of("globex").<List<String>, RuntimeException>call(tenants::toList))
                .containsExactly("acme");
    }

    @Test
    void otherLazyResultsKeepTheirCreatorToo() {
        var numbers = ADA.call(() -> IntStream.of(0).map(_ -> Caller.current().name().charAt(0)));
        var optional = ADA.call(() -> Optional.of(Stream.of(1).map(_ -> Caller.current())));
        var iterator = ADA.call(() -> Stream.of(1).map(_ -> Caller.current()).iterator());
        var ofList = List.of(1).listIterator();

        BOB.run(() -> {
            assertThat(numbers.sum()).isEqualTo('a');
            assertThat(optional.orElseThrow()).containsExactly(ADA);
            assertThat(iterator).toIterable().containsExactly(ADA);
            assertThat((Object) ADA.call(() -> ofList)).isSameAs(ofList);
        });
    }

    @Test
    void soDoAnIteratorOfNumbersAndTheClosingOfAStream() {
        var letters = IntStream.of(0).map(_ -> Caller.current().name().charAt(0));
        var numbers = ADA.call(letters::iterator);
        var closers = new ArrayList<Caller>();
        var stream = ADA.call(() -> Stream.of(1).onClose(() -> closers.add(Caller.current())));

        BOB.run(() -> assertThat(numbers.nextInt()).isEqualTo('a'));
        BOB.run(stream::close);

        assertThat(closers).containsExactly(ADA);
    }

    @Test
    void theScopesOfOtherCallersAndTenantsDiffer() {
        var ofAda = CallScope.NONE.with(ADA);

        assertThat(ofAda)
                .isEqualTo(CallScope.NONE.with(ADA))
                .hasSameHashCodeAs(CallScope.NONE.with(ADA))
                .isNotEqualTo(CallScope.NONE.with(BOB))
                .isNotEqualTo(ofAda.call(() -> Tenant.of("acme").call(CallScope::current)));
    }

    @Test
    void callsTakeEffectOnceInAnyOrderOfThreads() throws Exception {
        long seed = new Random().nextLong();
        var random = new Random(seed);
        var amounts = new ArrayList<>(IntStream.range(0, 200).map(it -> it % 150).boxed().toList());
        var stored = new ConcurrentHashMap<String, Integer>();

        for (double failures : List.of(0.3, 0.3, 0.0)) {
            Collections.shuffle(amounts, random);
            var key = new OnceScope.Seed(new byte[1], new byte[1]);
            new OnceScope("pay", key, () -> "", true, _ -> {})
                    .call(() -> {
                        try (var tasks = Parallel.executor()) {
                            amounts.forEach(amount ->
                                    tasks.submit(() ->
                                            charge(
                                                    amount,
                                                    random.nextDouble() < failures,
                                                    stored)));
                        }
                        return true;
                    });
        }

        assertThat(stored.values())
                .as("seed %d", seed)
                .containsExactlyInAnyOrderElementsOf(amounts);
    }

    private static String charge(int amount, boolean fails, Map<String, Integer> stored) {
        return OnceScope.current()
                .orElseThrow()
                .slots("POST /charge")
                .orElseThrow()
                .call(
                        key -> {
                            if (fails || stored.computeIfAbsent(key, _ -> amount) != amount) {
                                throw new Fault(
                                        fails ? 503 : 422, "bank.refused", "The bank has refused.");
                            }
                            return key;
                        },
                        fault -> fault.status() == 422);
    }
}
