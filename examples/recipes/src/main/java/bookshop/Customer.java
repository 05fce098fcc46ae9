package bookshop;

import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.util.List;

/** A table with a unique column, an embedded record and a column of JSON. */
@Table
public record Customer(
        @Id @GeneratedValue long id,
        @Column(unique = true) String email,
        @Embedded Address address,
        List<String> interests) {}
