package io.doudou.data.own;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** A table with a unique column that the database fills. */
@Table
public record Locker(
        @Id String code,
        @Column(unique = true, options = "default 7", insertable = false) @Nullable Long slot,
        int uses) {}
