package io.doudou.data;

import jakarta.persistence.CheckConstraint;
import jakarta.persistence.Column;
import jakarta.persistence.ForeignKey;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

/**
 * A record with every kind of constraint.
 *
 * @param stars one to five
 */
@Shared
@Table(indexes = @Index(name = "review_author", columnList = "author, book_id DESC", unique = true))
public record Review(
        @Id @GeneratedValue long id,
        @ManyToOne(targetEntity = Book.class)
                @JoinColumn(
                        foreignKey =
                                @ForeignKey(name = "review_book", options = "on delete cascade"))
                long bookId,
        String author,
        @Column(
                        check =
                                @CheckConstraint(
                                        name = "review_stars",
                                        constraint = "stars between 1 and 5"))
                int stars,
        @Column(options = "default 'none'", insertable = false) String answer) {}
