package io.doudou.data.own;

import io.doudou.data.ChangedAt;
import io.doudou.data.CreatedAt;
import io.doudou.data.own.Kind.OrderId;
import io.doudou.data.own.Kind.Ticket;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.time.Instant;

/** A child that has a DAO of its own. */
@Table
public record FolderSheet(
        @Id @GeneratedValue @Nullable Ticket id,
        @Nullable OrderId folderId,
        String name,
        int stock,
        @CreatedAt @Nullable Instant createdAt,
        @ChangedAt @Nullable Instant changedAt) {

    static FolderSheet of(@Nullable OrderId folderId, String name) {
        return new FolderSheet(null, folderId, name, 5, null, null);
    }
}
