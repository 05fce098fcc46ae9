package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.math.BigInteger;

/** A record with integer types that only MySQL and MariaDB have. */
@Shared
@Table
public record Vet(
        @Id @GeneratedValue @Column(columnDefinition = "int(4) unsigned") long id,
        @Column(columnDefinition = "INT UNSIGNED ZEROFILL") long visits,
        @Column(columnDefinition = "tinyint(3) unsigned") short age,
        @Column(columnDefinition = "smallint(2)") short room,
        @Column(columnDefinition = "bigint(20) unsigned") BigInteger chip) {}
