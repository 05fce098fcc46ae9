package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** A row with two unique columns, of which the first may be null. */
@Shared
@Table
public record Account(
        @Id @GeneratedValue long id,
        @Column(unique = true, length = 50) @Nullable String mail,
        @Column(unique = true, length = 50) String login) {}
