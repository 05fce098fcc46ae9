package io.doudou.data.tenant;

import io.doudou.data.TenantId;

import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.PositiveOrZero;

/** A row with a tenant and a constraint. */
@Table
public record Quota(@Id @TenantId String org, @PositiveOrZero int units) {}
