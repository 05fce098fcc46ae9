package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** A table whose names are reserved words, or have capitals and spaces. */
@Shared
@Table(name = "Order", indexes = @Index(name = "By", columnList = "group, Two Words DESC"))
public record Word(
        @Id @Column(name = "select", length = 100) String select,
        @Column(name = "Two Words", length = 100) String twoWords,
        @Column(name = "group", length = 100) @Nullable String group,
        @Column(name = "UPPER") int upper) {}
