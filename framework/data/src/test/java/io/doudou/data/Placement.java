package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

/** A book is on a shelf. */
@Shared
@Table
public record Placement(
        @Id @ManyToOne(targetEntity = Book.class) long bookId,
        @Id @ManyToOne(targetEntity = Shelf.class) long shelfId) {}
