package io.doudou.data.library;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An entity of Hibernate. */
@Entity
@Table(name = "pet")
class Pet {
    @Id long id;

    Pet() {}

    Pet(long id) {
        this.id = id;
    }
}
