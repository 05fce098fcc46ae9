package io.doudou.data.tenant;

import io.doudou.data.ChangedBy;
import io.doudou.data.CreatedBy;
import io.doudou.data.Global;
import io.doudou.data.TenantId;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** A plain row. Its text begins with the tenant that wrote it. */
@Table
public record Note(
        @Id @Global long id,
        @TenantId @Nullable String tenant,
        @Column(unique = true) String code,
        String text,
        @CreatedBy @Nullable String createdBy,
        @ChangedBy @Nullable String changedBy) {
    static Note of(long id, String code, String text) {
        return new Note(id, null, code, text, null, null);
    }
}
