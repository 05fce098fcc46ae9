package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** Refers to {@link Player}, which refers back. */
@Shared
@Table
public record Team(
        @Id long id,
        @Column(name = "t_caption") String title,
        @ManyToOne(targetEntity = Player.class) @Nullable Long captainId) {}
