package io.doudou.data.tenant;

import static io.doudou.data.tenant.CartTable.CART;
import static io.doudou.data.tenant.CartTagsTable.CART_TAGS;
import static io.doudou.data.tenant.NoteTable.NOTE;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Page;

import org.jooq.Condition;
import org.jooq.impl.DSL;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * One tenant's random calls of every DAO method, on keys that the other tenant uses too. Not
 * thread-safe.
 */
@SuppressWarnings("deprecation") // The methods that skip absent values.
final class RandomWork {
    private static final int KEYS = 12;

    private final String tenant;
    private final Random random;
    private final Database database;
    private final NoteDao notes;
    private final CartDao carts;

    /** What this tenant has stored, and so what it must see. */
    private final Map<Long, String> stored = new TreeMap<>();

    private final Map<Long, String> storedCarts = new TreeMap<>();

    RandomWork(String tenant, long seed, Database database) {
        this.tenant = tenant;
        this.random = new Random(seed);
        this.database = database;
        this.notes = NoteDao.of(database);
        this.carts = CartDao.of(database);
    }

    /** For each public method of a DAO that reads or writes rows, a use of it. */
    Map<String, Runnable> methods() {
        var all = new TreeMap<String, Runnable>();
        all.put(
                "insert",
                () ->
                        add(note ->
                                random.nextBoolean()
                                        ? notes.insert(note)
                                        : notes.insert(note, List.of())));
        all.put("insertAll", () -> add(note -> notes.insertAll(List.of(note)).getFirst()));
        all.put("insertIfAbsent", this::insertIfAbsent);
        all.put("upsert", () -> upsert(notes::upsert));
        all.put("upsertPresent", () -> upsert(notes::upsertPresent));
        all.put("update", () -> change(note -> notes.update(note).isPresent()));
        all.put("updatePresent", () -> change(note -> notes.updatePresent(note).isPresent()));
        all.put(
                "updateColumns",
                () -> change(note -> notes.updateColumns(note, List.of(NOTE.TEXT)).isPresent()));
        all.put("updateWhere", () -> change(note -> notes.updateWhere(is(note.id()), note) > 0));
        all.put(
                "updatePresentWhere",
                () -> change(note -> notes.updatePresentWhere(is(note.id()), note) > 0));
        all.put(
                "updateColumnsWhere",
                () ->
                        change(note ->
                                notes.updateColumnsWhere(is(note.id()), note, List.of(NOTE.TEXT))
                                        > 0));
        all.put(
                "updating",
                () ->
                        change(note ->
                                notes.updating()
                                                .set(NOTE.TEXT, note.text())
                                                .where(is(note.id()))
                                                .execute()
                                        > 0));
        all.put("delete", () -> remove(notes::delete));
        all.put("deleteWhere", () -> remove(id -> notes.deleteWhere(is(id)) > 0));
        all.put("get", () -> one(notes::get));
        all.put("lock", () -> one(id -> database.transaction(() -> notes.lock(id))));
        all.put("find", () -> one(id -> notes.find(is(id))));
        all.put(
                "exists",
                () -> {
                    long id = key();
                    assertThat(notes.exists(is(id))).isEqualTo(stored.containsKey(id));
                });
        all.put("selectAll", () -> each(notes.selectAll(NOTE.ID)));
        all.put("select", () -> each(notes.select(any(), NOTE.ID)));
        all.put(
                "selectGrouped",
                () ->
                        each(
                                notes
                                        .selectGrouped(
                                                NOTE.ID, LongStream.range(0, KEYS).boxed().toList())
                                        .values()
                                        .stream()
                                        .flatMap(List::stream)
                                        .toList()));
        all.put("stream", this::stream);
        all.put("countAll", () -> assertThat(notes.countAll()).isEqualTo(stored.size()));
        all.put("count", () -> assertThat(notes.count(any())).isEqualTo(stored.size()));
        all.put(
                "page",
                () ->
                        assertThat(notes.page(any(), Page.of(1, 1)).total())
                                .isEqualTo(stored.size()));
        all.put("slice", () -> each(notes.slice(any(), KEYS, 0, NOTE.ID)));
        all.put("pageAfter", this::pageAfter);
        return all;
    }

    /** Uses of jOOQ, and of a record with children. */
    List<Runnable> others() {
        return List.of(
                this::join,
                this::subquery,
                () -> remove(id -> database.jooq().deleteFrom(NOTE).where(is(id)).execute() > 0),
                this::writeCart,
                this::writeCart,
                this::deleteCart,
                this::readCarts);
    }

    private void insertIfAbsent() {
        var note = note();
        boolean isOwn = stored.containsKey(note.id());
        try {
            var added = notes.insertIfAbsent(note);
            added.ifPresent(this::remember);
            assertThat(isOwn && added.isPresent()).isFalse();
        } catch (ConstraintViolated ofOtherTenant) {
            assertThat(isOwn).isFalse();
        }
    }

    private void add(UnaryOperator<Note> insert) {
        try {
            var added = insert.apply(note());
            assertThat(stored).doesNotContainKey(added.id());
            remember(added);
        } catch (ConstraintViolated taken) {
            assertThat(taken.rule()).isEqualTo(ConstraintViolated.Rule.UNIQUE);
        }
    }

    private void upsert(UnaryOperator<Note> upsert) {
        var note = note();
        try {
            remember(upsert.apply(note));
        } catch (ConstraintViolated ofOtherTenant) {
            assertThat(stored).doesNotContainKey(note.id());
        }
    }

    private void remember(Note note) {
        assertThat(note.tenant()).isEqualTo(tenant);
        stored.put(note.id(), note.text());
    }

    private void change(Predicate<Note> update) {
        var note = note();
        assertThat(update.test(note)).isEqualTo(stored.replace(note.id(), note.text()) != null);
    }

    private void remove(LongPredicate delete) {
        long id = key();
        assertThat(delete.test(id)).isEqualTo(stored.remove(id) != null);
    }

    private void one(LongFunction<Optional<Note>> read) {
        long id = key();
        assertThat(read.apply(id).map(Note::text)).isEqualTo(Optional.ofNullable(stored.get(id)));
    }

    private void each(List<Note> rows) {
        assertThat(rows).extracting(Note::text).containsExactlyElementsOf(stored.values());
    }

    private void stream() {
        var rows = new ArrayList<Note>();
        try (var source = notes.stream(any(), NOTE.ID)) {
            source.forEach(rows::add);
        }
        each(rows);
    }

    private void pageAfter() {
        var first = notes.pageAfter(any(), "", 2, NOTE.ID);
        var rows = new ArrayList<>(first.items());
        first.next()
                .ifPresent(cursor ->
                        rows.addAll(notes.pageAfter(any(), cursor, KEYS, NOTE.ID).items()));
        each(rows);
    }

    private void join() {
        var other = NOTE.as("other");
        var pairs =
                database.jooq()
                        .select(NOTE.TEXT, other.TEXT)
                        .from(NOTE)
                        .leftJoin(other)
                        .on(other.ID.ge(0L))
                        .fetch();
        assertThat(pairs)
                .hasSize(stored.size() * stored.size())
                .allMatch(pair ->
                        stored.containsValue(pair.value1()) && stored.containsValue(pair.value2()));
    }

    private void subquery() {
        assertThat(
                        database.jooq()
                                .select(DSL.field(DSL.selectCount().from(NOTE)))
                                .fetchSingle()
                                .value1())
                .isEqualTo(stored.size());
        assertThat(database.jooq().selectFrom(NOTE).orderBy(NOTE.ID).fetchInto(Note.class))
                .extracting(Note::text)
                .containsExactlyElementsOf(stored.values());
    }

    private void writeCart() {
        var text = text();
        var cart =
                new Cart(
                        key(),
                        null,
                        text,
                        List.of(new Cart.Item(0, text)),
                        List.of(new Cart.Tag(text)));
        try {
            var written =
                    switch (random.nextInt(3)) {
                        case 0 -> carts.insertIfAbsent(cart);
                        case 1 -> carts.update(cart);
                        default -> Optional.of(carts.upsert(cart));
                    };
            written.ifPresent(it -> storedCarts.put(it.id(), it.text()));
        } catch (ConstraintViolated ofOtherTenant) {
            assertThat(storedCarts).doesNotContainKey(cart.id());
        }
    }

    private void deleteCart() {
        long id = key();
        boolean isDeleted =
                random.nextBoolean() ? carts.delete(id) : carts.deleteWhere(CART.ID.eq(id)) > 0;
        assertThat(isDeleted).isEqualTo(storedCarts.remove(id) != null);
    }

    private void readCarts() {
        long id = key();
        assertThat(carts.get(id).map(Cart::text))
                .isEqualTo(Optional.ofNullable(storedCarts.get(id)));
        var all =
                carts.select(
                        random.nextBoolean() ? DSL.noCondition() : CART.TEXT.like("%"), CART.ID);
        assertThat(all)
                .extracting(it -> it.items().getFirst().text())
                .containsExactlyElementsOf(storedCarts.values());
        assertThat(database.jooq().selectFrom(CART_TAGS).fetch(CART_TAGS.TEXT))
                .containsExactlyInAnyOrderElementsOf(storedCarts.values());
    }

    /** A condition that the DAO writes itself, or one that jOOQ renders. */
    private Condition is(long id) {
        return random.nextBoolean()
                ? NOTE.ID.eq(id)
                : NOTE.ID.plus(0).eq(id).or(DSL.falseCondition());
    }

    private Condition any() {
        return switch (random.nextInt(3)) {
            case 0 -> DSL.noCondition();
            case 1 -> NOTE.ID.ge(0L).or(NOTE.ID.lt(0L));
            default -> notes.containing("by").or(DSL.trueCondition());
        };
    }

    private Note note() {
        long id = key();
        return Note.of(id, "code " + id, text());
    }

    private long key() {
        return random.nextInt(KEYS);
    }

    private String text() {
        return random.nextLong() + " by " + tenant;
    }
}
