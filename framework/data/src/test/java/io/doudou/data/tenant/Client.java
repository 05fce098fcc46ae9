package io.doudou.data.tenant;

import io.doudou.data.TenantId;

import jakarta.persistence.Column;
import jakarta.persistence.ForeignKey;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** A row with a generated key, which refers to a shared row and to its own table. */
@Table
public record Client(
        @Id @GeneratedValue long id,
        @TenantId String org,
        @Column(unique = true) String email,
        @ManyToOne(targetEntity = Tariff.class) long tariffId,
        @ManyToOne(targetEntity = Client.class)
                @JoinColumn(foreignKey = @ForeignKey(options = "on delete set null"))
                @Nullable Long bossId) {}
