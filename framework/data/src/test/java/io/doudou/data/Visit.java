package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.time.Instant;

/** A row whose time MySQL sets by itself. */
@Shared
@Table
public record Visit(
        @Id @GeneratedValue long id,
        @Column(
                        columnDefinition = "timestamp",
                        options = "default current_timestamp",
                        insertable = false)
                Instant at) {}
