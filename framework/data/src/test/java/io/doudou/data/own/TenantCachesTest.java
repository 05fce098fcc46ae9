package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The compiler names a cache that would give the rows of one tenant to another. */
class TenantCachesTest {

    private static final String DESK =
            """
            import com.github.benmanes.caffeine.cache.*;
            import io.doudou.call.*;
            import java.util.concurrent.*;

            class Desk implements Notes {
                NoteDao notes; CountryDao countries; Store store; io.doudou.data.Database database;
                final Map<Object, Object> kept = new HashMap<>();
                final com.github.benmanes.caffeine.cache.Cache<Object, Object> cache = Caffeine.newBuilder().build();
                List<Note> all; Shelf shelf;
                final java.util.concurrent.atomic.AtomicReference<Object> one = null;
                @SuppressWarnings("doudou") final Map<Object, Object> checked = new HashMap<>();
                record Key(Optional<Tenant> tenant, long id) {}
                static class Report { final Map<Object, Object> seen = new HashMap<>(); }
                private Object load(long id) { return notes.get(id).orElseThrow().text(); }
                private Key keyOf(long id) { return new Key(Tenant.find(), id); }
                public void getNote(long id) {
            %s
                }
            }
            """;

    private static final List<String> WRONG =
            List.of(
                    "kept.computeIfAbsent(id, _ -> notes.get(id));",
                    "cache.get(id, _ -> load(id));",
                    "cache.asMap().computeIfAbsent(\"all\", _ -> store.count());",
                    "var row = notes.get(id).orElseThrow(); kept.put(row.id(), row);",
                    "cache.put(id, database.jooq().selectFrom(NoteTable.NOTE).fetch());",
                    "Caffeine.newBuilder().<Long, Object>build(notes::get);",
                    "var row = notes.insert(new Note(0, \"\", \"\")); kept.put(row.id(), row);",
                    "var x = new ArrayList<>(); for (var it : notes.selectAll()) x.add(it.text());"
                            + " kept.put(id, x);",
                    "store = new Store() { Map<Long, Long> m = new HashMap<>(); public long count()"
                            + " { return m.computeIfAbsent(1L, _ -> notes.countAll()); } };",
                    "if (one.get() == null) { one.set(notes.selectAll()); }",
                    "if (all.isEmpty()) { all.addAll(notes.selectAll()); }",
                    "if (shelf.count < 0) { shelf.count = notes.countAll(); }",
                    "if (all == null) { all = notes.selectAll(); }");

    @Test
    void aKeyWithoutTheTenantIsAnError() {
        assertThat(compile("0.8.0", WRONG))
                .hasSize(WRONG.size())
                .allMatch(it -> it.matches("ERROR Desk.java.* may give it to all others.*"));
    }

    @Test
    void earlierDefaultsWarn() {
        assertThat(compile("0.7.0", WRONG))
                .hasSize(WRONG.size())
                .allMatch(it -> it.matches("WARNING .*0.8.0 on."));
    }

    @Test
    void aKeyWithTheTenantSharedRowsAndAMapOfOneCallAreRight() {
        var right =
                List.of(
                        "cache.get(new Key(Tenant.find(), id), _ -> load(id));",
                        "cache.get(keyOf(id), _ -> store.count());",
                        "var key = Tenant.current().id() + id; kept.put(key, load(id));",
                        "var row = notes.get(id).orElseThrow(); kept.put(row.org() + id, row);",
                        "kept.computeIfAbsent(id, _ -> countries.get(id));",
                        "kept.computeIfAbsent(\"a\", _ -> Tenant.of(\"a\").call(() -> load(id)));",
                        "Caffeine.newBuilder().<Key, Object>build(key ->"
                                + " key.tenant().orElseThrow().call(() -> load(key.id())));",
                        "var seen = new HashMap<Long, Object>(); seen.put(id, load(id));",
                        "kept.put(UUID.randomUUID(), load(id));",
                        "kept.put(Shelf.keyOf(id), load(id));",
                        "kept.merge(\"rows\", notes.selectAll().size(), (a, _) -> a);",
                        "checked.put(id, load(id));",
                        "new Report().seen.put(id, load(id));",
                        "if (notes == null) { notes = NoteDao.of(database); }");

        assertThat(compile("0.8.0", right)).isEmpty();
    }

    /** The classes that read come last, when the code of the cache is gone. */
    private static List<String> compile(String defaults, List<String> blocks) {
        var body = blocks.stream().map(it -> "{ " + it + " }").collect(Collectors.joining("\n"));
        var files = new LinkedHashMap<String, String>();
        files.put("desk.Desk", DESK.formatted(body));
        files.put("desk.Notes", "@Service public interface Notes { void getNote(long id); }");
        files.put(
                "desk.Note",
                "@Table public record Note(@Id @GeneratedValue long id, @TenantId String org,"
                        + " String text) {}");
        files.put(
                "desk.Country",
                "@Table @Shared public record Country(@Id long id, String name) {}");
        files.put(
                "desk.Shelf",
                "class Shelf { long count; static String keyOf(long id) { return"
                        + " io.doudou.call.Tenant.current().id() + id; } }");
        files.put("desk.Store", "interface Store { long count(); }");
        files.put(
                "desk.NoteStore",
                "record NoteStore(NoteDao notes) implements Store { public long count() { return"
                        + " notes.countAll(); } }");
        return Sources.compile(false, files, "-Adoudou.defaults=" + defaults).problems();
    }
}
