package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A record with a component of each kind that the compiler treats in its own way. */
@Shared
@Table(name = "t_book")
public record Book(
        @Id @GeneratedValue long id,
        @Column(length = 100) String title,
        @Column(unique = true) String isbn,
        String author,
        @Nullable LocalDate published,
        @Column(precision = 8, scale = 2) BigDecimal price,
        Instant createdAt,
        Genre genre,
        List<String> tags,
        Optional<Integer> pages,
        OptionalInt stars,
        @Embedded Publisher publisher,
        @Version int version) {

    /** Stored by name. */
    public enum Genre {
        CRIME,
        SCIENCE_FICTION
    }

    /** Stored in columns of the book's table. */
    public record Publisher(@Column(name = "publisher") String name, @Nullable String city) {}

    /** A new book, with no sales yet. */
    static Book of(String title, String author, String price) {
        return new Book(
                0,
                title,
                "isbn of " + title,
                author,
                null,
                new BigDecimal(price),
                Instant.parse("2026-01-31T10:00:00.123456Z"),
                Genre.SCIENCE_FICTION,
                List.of("old", "good"),
                Optional.of(412),
                OptionalInt.empty(),
                new Publisher("Chilton", null),
                0);
    }

    Book withTitle(String other) {
        return new Book(
                id, other, isbn, author, published, price, createdAt, genre, tags, pages, stars,
                publisher, version);
    }
}
