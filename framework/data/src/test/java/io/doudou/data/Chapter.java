package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A long text, of which a few thousand fill the memory of a small program. */
@Shared
@Table
public record Chapter(@Id @GeneratedValue long id, @Column(length = 4000) String text) {}
