package io.doudou.data;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A list of books; a book may be on several. */
@Shared
@Table(name = "book_shelf")
public record Shelf(@Id @GeneratedValue long id, String name) {}
