package databench;

import io.doudou.data.Shared;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The row that the services of {@code dev/bench frameworks} read. */
@Shared
@Table(name = "person")
public record Person(@Id long id, String name, String email, int age) {}
