package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A record whose key has two columns, one of which is a reserved word. */
@Shared
@Table
public record Loan(@Id long user, @Id long bookId, int days) {}
