package io.doudou.data.tenant;

import io.doudou.data.Global;
import io.doudou.data.TenantId;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** An owner whose children have no component for the tenant. */
@Table
public record Cart(
        @Id @Global long id,
        @TenantId @Nullable String tenant,
        String text,
        @OneToMany List<Item> items,
        @OneToMany List<Tag> tags) {
    public record Item(@Id @GeneratedValue long id, String text) {}

    public record Tag(String text) {}
}
