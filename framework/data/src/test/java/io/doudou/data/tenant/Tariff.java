package io.doudou.data.tenant;

import io.doudou.data.Shared;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row that all tenants share. */
@Shared
@Table
public record Tariff(@Id long id, String title) {}
