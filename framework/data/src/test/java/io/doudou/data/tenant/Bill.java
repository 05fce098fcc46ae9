package io.doudou.data.tenant;

import io.doudou.data.TenantId;

import jakarta.persistence.ForeignKey;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;

/**
 * A row with a unique constraint and both kinds of foreign key. One column is named like a table.
 */
@Table(uniqueConstraints = @UniqueConstraint(columnNames = {"term", "meter"}))
public record Bill(
        @Id @GeneratedValue long id,
        @TenantId String org,
        @ManyToOne(targetEntity = Client.class)
                @JoinColumn(foreignKey = @ForeignKey(options = "on delete cascade"))
                long clientId,
        @ManyToOne(targetEntity = Meter.class) String meter,
        int term,
        int amount) {}
