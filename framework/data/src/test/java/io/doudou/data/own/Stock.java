package io.doudou.data.own;

import io.doudou.data.ChangedAt;
import io.doudou.data.ChangedBy;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import jakarta.validation.constraints.Positive;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Set;

/** A table with each rule that an update must follow. */
@Table
public record Stock(
        @Id long id,
        @Positive int units,
        @Column(columnDefinition = "varchar(9)[]") List<String> tags,
        Set<Integer> sizes,
        @Version int version,
        @ChangedAt @Nullable Instant changedAt,
        @ChangedBy @Nullable String changedBy) {}
