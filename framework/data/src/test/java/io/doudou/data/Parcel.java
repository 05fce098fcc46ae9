package io.doudou.data;

import io.doudou.service.MultipleOf;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.util.List;

/** A row whose JSON column has a constraint. */
@Shared
@Table
public record Parcel(@Id int id, Content content) {

    /** Stored as JSON. */
    public record Content(@MultipleOf("5") int kilos, List<Book.Genre> genres) {}
}
