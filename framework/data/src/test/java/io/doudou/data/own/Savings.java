package io.doudou.data.own;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.PositiveOrZero;

import java.math.BigDecimal;

/** A table with money that must not become negative. */
@Table
public record Savings(
        @Id long id, @PositiveOrZero @Column(precision = 12, scale = 2) BigDecimal balance) {}
