package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.math.BigDecimal;

/** A row with an SQL type that rounds. */
@Shared
@Table
public record Reading(
        @Id int meter,
        @Id int number,
        @Column(columnDefinition = "decimal(5,1)") BigDecimal level) {}
