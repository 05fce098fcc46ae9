package io.doudou.data.own;

import io.doudou.data.ChangedAt;
import io.doudou.data.ChangedBy;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** A table with several unique keys, and audit columns. */
@Table
public record Coupon(
        @Id @GeneratedValue long id,
        @Column(unique = true) String code,
        @Column(unique = true) @Nullable Long serial,
        int uses,
        @ChangedAt @Nullable Instant changedAt,
        @ChangedBy @Nullable String changedBy) {}
