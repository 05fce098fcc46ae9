package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row with columns that the database fills, or that never change. */
@Shared
@Table
public record Draft(
        @Id @GeneratedValue long id,
        @Column(updatable = false) String author,
        @Column(options = "default 7", insertable = false) int priority,
        @Column(options = "default 'new'") String state) {}
