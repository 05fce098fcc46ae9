package io.doudou.data.tenant;

import io.doudou.data.TenantId;

import jakarta.persistence.ForeignKey;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;

import java.util.List;

/** A row that exists only as long as its tenant does. */
// region: record
@Table
public record Receipt(
        @Id @GeneratedValue long id,
        @TenantId
                @ManyToOne(targetEntity = Merchant.class)
                @JoinColumn(foreignKey = @ForeignKey(options = "on delete cascade"))
                String merchant,
        @OneToMany List<Line> lines) {

    public record Line(String text) {}
}
// endregion
