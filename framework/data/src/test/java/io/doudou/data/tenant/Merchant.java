package io.doudou.data.tenant;

import io.doudou.data.Shared;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The table of the tenants themselves. */
// region: record
@Shared
@Table
public record Merchant(@Id String id) {}
// endregion
