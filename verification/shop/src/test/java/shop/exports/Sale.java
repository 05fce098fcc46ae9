package shop.exports;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row of the table that is exported. */
@Table
record Sale(@Id long id, String text) {}
