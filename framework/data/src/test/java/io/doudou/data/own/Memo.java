package io.doudou.data.own;

import io.doudou.data.ChangedAt;
import io.doudou.data.CreatedAt;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.UUID;

/** A row whose key and times its DAO makes. */
@Table
public record Memo(
        @Id @GeneratedValue @Nullable UUID id,
        @Column(unique = true) String title,
        int views,
        @CreatedAt Instant createdAt,
        @ChangedAt @Nullable Instant changedAt) {

    static Memo of(String title, int views) {
        return new Memo(null, title, views, null, null);
    }
}
