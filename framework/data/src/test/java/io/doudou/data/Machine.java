package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** Columns of types that Java has no class for. */
@Shared
@Table
public record Machine(
        @Id int id,
        @Column(columnDefinition = "inet") @Nullable String address,
        @Column(columnDefinition = "text[]") @Nullable String tags,
        @Column(columnDefinition = "character varying(9)[]") @Nullable String names,
        @Column(columnDefinition = "context") @Nullable String context,
        @Column(columnDefinition = "varchar(20)") @Nullable String room) {}
