package io.doudou.data.tenant;

import io.doudou.data.TenantId;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row with a natural key. */
@Table
public record Meter(@Id String code, @Id @TenantId String org, int price) {}
