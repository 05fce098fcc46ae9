package io.doudou.data;

import io.doudou.service.Buildable;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

import java.math.BigDecimal;

/** A versioned row that refers to another. */
@Shared
@Table
@Buildable
public record Product(
        @Id @GeneratedValue long id,
        @ManyToOne(targetEntity = Brand.class) long brandId,
        String name,
        BigDecimal price,
        int stock,
        int reserved,
        @Version int version) {}
