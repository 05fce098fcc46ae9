package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** Refers to {@link Team}, and to its own table. */
@Shared
@Table
public record Player(
        @Id long id,
        @ManyToOne(targetEntity = Team.class) long teamId,
        @ManyToOne(targetEntity = Player.class) @Nullable Long mentorId) {}
