package io.doudou.data;

import static io.doudou.data.EarlierDao.earlier;
import static io.doudou.data.WordTable.WORD;

import static org.assertj.core.api.Assertions.assertThat;
import static org.jooq.impl.DSL.noCondition;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.util.List;

/** No operation lets a database interpret a value or an identifier as SQL. */
@SuppressWarnings("deprecation") // The methods that skip absent values.
abstract class SqlInjectionContract {

    private static final List<String> HOSTILE =
            List.of(
                    "'; DROP TABLE \"Order\"; --",
                    "\\'; DROP TABLE `Order`; #",
                    "' or '1' = '1",
                    "100 %",
                    "_",
                    "\\",
                    "\"",
                    "`",
                    "? :name ${name} {0}");

    private Database database;
    private WordDao words;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database = Databases.open(dialect, Word.class);
        words = WordDao.of(database);
        words.insert(new Word("bystander", "a", "b", 1));
    }

    @AfterEach
    void closeDatabase() {
        assertThat(words.select(WORD.SELECT.eq("bystander")))
                .containsExactly(new Word("bystander", "a", "b", 1));
        database.close();
    }

    @Test
    void everyChangeStoresTextAsItIs() {
        for (var text : HOSTILE) {
            var word = words.insert(new Word(text, text, null, 1));
            assertThat(words.get(text)).contains(word);
            assertStored(words.update(word(text, text, 2)).orElseThrow());
            assertThat(earlier(database, words).updatePresent(word(text, text + text, 0)))
                    .isPresent();
            assertStored(word(text, text + text, 2));
            assertStored(words.upsert(word(text, text, 3)));
            assertStored(earlier(database, words).upsertPresent(word(text, text + text, 0)));
            assertThat(words.updateWhere(WORD.SELECT.eq(text), word("", text, 4))).isOne();
            assertStored(word(text, text, 4));
            assertThat(
                            earlier(database, words)
                                    .updatePresentWhere(
                                            WORD.GROUP.eq(text), word("", text + text, 0)))
                    .isOne();
            assertStored(word(text, text + text, 4));
            assertThat(words.delete(text)).isTrue();
        }
        var all = HOSTILE.stream().map(text -> word(text, text, 1)).toList();
        assertThat(words.insertAll(all)).isEqualTo(all);
        for (var text : HOSTILE) {
            assertThat(words.deleteWhere(WORD.TWO_WORDS.eq(text))).isOne();
        }
    }

    private static Word word(String key, String text, int upper) {
        return new Word(key, text, text, upper);
    }

    private void assertStored(Word word) {
        assertThat(words.get(word.select())).contains(word);
    }

    @Test
    void everyConditionFindsTextAsItIs() {
        words.insertAll(HOSTILE.stream().map(text -> word(text, text, 1)).toList());
        for (var text : HOSTILE) {
            var column = WORD.TWO_WORDS;
            for (var condition :
                    List.of(
                            column.eq(text),
                            column.in(text, text + text),
                            column.between(text, text),
                            column.like(text.replaceAll("[!%_]", "!$0"), '!'),
                            column.startsWith(text).and(column.endsWith(text)),
                            column.ne(text).not(),
                            column.notIn(text).not())) {
                assertThat(words.select(condition, column.asc()))
                        .as("%s", condition)
                        .containsExactly(word(text, text, 1));
                assertThat(words.count(condition)).isOne();
                assertThat(words.page(condition, Page.of(1, 5)).total()).isOne();
                try (var found = words.stream(condition, WORD.UPPER.desc())) {
                    assertThat(found).hasSize(1);
                }
            }
            assertThat(words.select(words.containing(text), words.ordered("-Two Words")))
                    .contains(word(text, text, 1))
                    .allMatch(word -> word.twoWords().contains(text));
        }
        assertThat(words.count(noCondition())).isEqualTo(HOSTILE.size() + 1);
    }
}
