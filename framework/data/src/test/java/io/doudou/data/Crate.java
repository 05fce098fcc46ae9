package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** A row with a JSON column of each kind. */
@Shared
@Table
public record Crate(
        @Id long id,
        Consignment.Address origin,
        List<Consignment.Address> stops,
        Map<String, BigDecimal> measures) {}
