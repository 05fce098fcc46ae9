package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** A row with a version, and a short key that the program chooses. */
@Shared
@Table
public record Label(@Id @Column(length = 3) String code, String text, @Version int version) {}
