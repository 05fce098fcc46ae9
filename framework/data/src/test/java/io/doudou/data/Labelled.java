package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.util.List;

/** A row whose JSON column has neither records nor constants. */
@Shared
@Table
public record Labelled(@Id int id, List<String> labels) {}
