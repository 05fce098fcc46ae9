package io.doudou.data.children;

import static io.doudou.data.children.ProjectTable.PROJECT;
import static io.doudou.data.children.RandomProjects.expected;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Page;
import io.doudou.data.StaleRow;
import io.doudou.data.Transaction;
import io.doudou.data.TransactionConflict;
import io.doudou.data.schema.Tables;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Random changes of trees give what a model in memory gives, also when they run concurrently. */
abstract class RandomTreesContract {

    private static final long SEED = Long.getLong("doudou.fuzz.seed", 66);
    private static final int WRITERS = 3;
    private static final int READS_MAX = 5000;

    @AutoClose private Database database;
    private ProjectDao projects;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database = Database.at(Databases.create(dialect));
        Tables.update(database, Project.class, Cart.class);
        projects = ProjectDao.of(database);
    }

    @Test
    void everyWriteAndReadAgreesWithTheModel() {
        var trees = new RandomProjects(new Random(SEED));
        var model = new TreeMap<Long, Project>();
        for (int step = 0; step < 80; step++) {
            if (step % 2 == 0) {
                write(trees, model);
            } else {
                database.transaction(() -> write(trees, model));
            }
            assertThat(read(step))
                    .as("step %s of seed %s", step, SEED)
                    .isEqualTo(List.copyOf(model.descendingMap().values()));
        }
        assertThat(projects.deleteWhere(PROJECT.ID.gt(0L))).isEqualTo(model.size());
        assertThat(StageDao.of(database).countAll()).isZero();
    }

    private void write(RandomProjects trees, TreeMap<Long, Project> model) {
        if (model.size() < 4) {
            var fresh = List.of(trees.fresh(), trees.fresh());
            var added = projects.insertAll(fresh);
            IntStream.range(0, 2).forEach(i -> note(fresh.get(i), 0, added.get(i), model));
            return;
        }
        var old = List.copyOf(model.values()).get(trees.random().nextInt(model.size()));
        var wanted = trees.changed(old);
        switch (trees.random().nextInt(10)) {
            case 0 -> assertThat(projects.delete(model.remove(old.id()).id())).isTrue();
            case 1, 2 -> note(wanted, old.version() + 1, projects.upsert(wanted), model);
            default ->
                    note(wanted, old.version() + 1, projects.update(wanted).orElseThrow(), model);
        }
    }

    private static void note(
            Project wanted, long version, Project written, Map<Long, Project> model) {
        assertThat(written).as("seed %s", SEED).isEqualTo(expected(wanted, version, written));
        model.put(written.id(), written);
    }

    /** All trees, in another way at each step. jOOQ renders the queries with {@code plus}. */
    private List<Project> read(int step) {
        var where = step % 2 == 0 ? PROJECT.ID.gt(0L) : PROJECT.ID.plus(1).gt(0L);
        var order = PROJECT.ID.desc();
        var all = new ArrayList<Project>();
        switch (step % 5) {
            case 0 -> all.addAll(projects.select(where, order));
            case 1 -> projects.stream(where, PROJECT.ID.neg().asc().nullsLast()).forEach(all::add);
            case 2 -> {
                all.addAll(projects.page(where, Page.of(1, 2), order).items());
                all.addAll(projects.slice(where, 100, 2, order));
            }
            case 3 -> {
                var first = projects.pageAfter(where, "", 2, order);
                all.addAll(first.items());
                all.addAll(projects.pageAfter(where, first.next().orElse(""), 100, order).items());
                return all.stream().distinct().toList();
            }
            default ->
                    database.jooq()
                            .select(PROJECT.ID)
                            .from(PROJECT)
                            .orderBy(order)
                            .fetch(PROJECT.ID)
                            .forEach(id -> all.add(projects.get(id).orElseThrow()));
        }
        return all;
    }

    @Test
    void readersSeeOnlyWholeVersionsWhileWritersCompete() {
        var first = projects.insert(new RandomProjects(new Random(SEED)).fresh());
        var versions = new ConcurrentHashMap<>(Map.of(0L, first));
        var seen =
                race(
                        writer -> changeRandomly(first.id(), new Random(SEED + writer), versions),
                        () -> projects.select(PROJECT.ID.eq(first.id())).getFirst());

        assertThat(projects.get(first.id())).contains(versions.get(versions.size() - 1L));
        assertThat(seen)
                .allSatisfy(each -> assertThat(each).isEqualTo(versions.get(each.version())));
    }

    private void changeRandomly(long id, Random random, Map<Long, Project> versions) {
        for (int i = 0; i < 15; i++) {
            var wanted = new RandomProjects(random).changed(projects.get(id).orElseThrow());
            try {
                var written =
                        i % 2 == 0
                                ? projects.update(wanted).orElseThrow()
                                : database.transaction(() -> projects.update(wanted).orElseThrow());
                var expected = expected(wanted, wanted.version() + 1, written);
                assertThat(versions.put(written.version(), expected)).isNull();
            } catch (StaleRow | TransactionConflict lost) {
                // Another writer was first, and this one must have left nothing behind.
            }
        }
    }

    @Test
    void withoutAVersionEachUpdateReplacesTheWholeList() {
        var carts = CartDao.of(database);
        var written = ConcurrentHashMap.<Cart>newKeySet();
        written.add(carts.insert(cart(new Random(SEED))));
        var seen =
                race(
                        writer -> replaceCarts(carts, new Random(SEED + writer), written),
                        () -> carts.get("ada").orElseThrow());

        assertThat(written).containsAll(seen).contains(carts.get("ada").orElseThrow());
    }

    private void replaceCarts(CartDao carts, Random random, Set<Cart> written) {
        for (int i = 0; i < 15; i++) {
            var wanted = cart(random);
            written.add(wanted);
            // The read gives the transaction a snapshot that is older than its lock.
            var stored =
                    database.transaction(
                            Transaction.PLAIN.attempts(30),
                            () -> carts.get("ada").flatMap(_ -> carts.update(wanted)));
            assertThat(stored).contains(wanted);
        }
    }

    private static Cart cart(Random random) {
        var serials = random.ints(1 + random.nextInt(8), 0, 12).distinct();
        return new Cart("ada", serials.mapToObj(serial -> new Cart.Item("s" + serial)).toList());
    }

    /** Runs the writers, and returns what is read meanwhile, outside and inside transactions. */
    private <T> Collection<T> race(IntConsumer writer, Supplier<T> read) {
        var seen = new ArrayList<T>();
        try (var threads = Executors.newThreadPerTaskExecutor(Thread::new)) {
            var writers =
                    CompletableFuture.allOf(
                            IntStream.rangeClosed(1, WRITERS)
                                    .mapToObj(i ->
                                            CompletableFuture.runAsync(
                                                    () -> writer.accept(i), threads))
                                    .toArray(CompletableFuture[]::new));
            do {
                seen.add(read.get());
                seen.add(database.transaction(Transaction.PLAIN.readOnly(), read::get));
            } while (!writers.isDone() && seen.size() < READS_MAX);
            writers.join();
        }
        return seen;
    }
}
