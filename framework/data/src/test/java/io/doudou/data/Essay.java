package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.persistence.Table;

/** A row with long texts. */
@Shared
@Table
public record Essay(@Id int id, @Column(length = 2000) String summary, @Lob String body) {}
