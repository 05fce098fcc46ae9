package shop.accounts;

import io.doudou.data.Shared;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A user as the database has it. A login comes before any tenant, so all share this table. */
@Shared
@Table(name = "t_account")
public record Account(@Id String name, String passwordHash) {}
