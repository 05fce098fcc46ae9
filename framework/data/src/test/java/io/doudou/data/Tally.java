package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** A row whose version is a short. */
@Shared
@Table
public record Tally(@Id int id, int amount, @Version short version) {}
