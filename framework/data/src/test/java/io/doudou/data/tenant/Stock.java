package io.doudou.data.tenant;

import io.doudou.data.TenantId;

import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** A row whose tenant is a number, and a part of its key. */
@Table
public record Stock(@Id @TenantId long shop, @Id String sku, int units, @Version int version) {}
