package io.doudou.data.own;

import io.doudou.data.ChangedAt;
import io.doudou.data.own.Kind.OrderId;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;

/** An owner without a version, whose list has the name of its children's record. */
@Table
public record Folder(
        @Id @GeneratedValue @SequenceGenerator(sequenceName = "Folder_SEQ", allocationSize = 50)
                @Nullable OrderId id,
        @ChangedAt @Nullable Instant changedAt,
        @OneToMany(mappedBy = "folderId") @OrderBy("name") List<FolderSheet> sheet) {}
