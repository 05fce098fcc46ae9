package io.doudou.data;

import io.doudou.service.IfUnknown;

import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A row whose JSON column nests records in every way. */
@Shared
@Table
public record Basket(@Id int id, Content content, @Version long version) {

    public record Content(
            @Nullable Line a,
            @Nullable Line b,
            @Nullable List<Line> lines,
            @Nullable Set<Line> set,
            @Nullable Map<String, Line> map,
            @Nullable Paid paid,
            @Nullable List<Flavor> flavors) {

        public Content {
            set = set == null ? null : Set.copyOf(set);
        }
    }

    public record Line(int n) {}

    public sealed interface Paid {}

    public record Cash(int n) implements Paid {}

    public record Card(int n) implements Paid {}

    public enum Flavor {
        @IfUnknown
        OTHER,
        MILK
    }
}
