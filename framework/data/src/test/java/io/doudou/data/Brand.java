package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The maker of products. */
@Shared
@Table
public record Brand(@Id @GeneratedValue long id, @Column(unique = true) String name) {}
