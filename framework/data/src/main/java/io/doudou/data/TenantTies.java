package io.doudou.data;

import io.doudou.data.KeyUse.Kind;

import org.jooq.Param;
import org.jooq.QueryPart;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which tables of a statement have the same tenant in each row, at the place of one use of a key. A
 * set has the names of such tables, and what else their tenant equals.
 */
final class TenantTies {

    /** A value of the program. */
    private record Given() {}

    /** Any other expression, such as the column of a shared table. */
    private record Other(QueryPart expression) {}

    private final TenantTables tables;
    private final KeyUse use;
    private final List<Set<Object>> tied = new ArrayList<>();

    TenantTies(TenantTables tables, KeyUse use, List<KeyUse> all) {
        this.tables = tables;
        this.use = use;
        all.stream().filter(it -> it.holdsFor(use) && ties(it)).forEach(this::add);
    }

    /** Whether the use cannot match or merge the rows of several tenants. */
    boolean isOfOneTenant() {
        var names = use.keys().stream().map(it -> it.table().getName()).distinct().toList();
        if (use.kind() == Kind.USING) {
            return use.keys().stream().anyMatch(it -> it.decidesTenant(tables));
        }
        if (use.kind() == Kind.GROUP || use.kind() == Kind.SEEK) {
            return use.keys().stream().anyMatch(it -> it.decidesTenant(tables))
                    || names.stream().map(this::tiedTo).allMatch(this::separatesGroups);
        }
        var same = tiedTo(names.getFirst());
        boolean isJoin =
                use.operands().size() == 2
                        && use.operands().stream().noneMatch(Param.class::isInstance);
        return names.size() > 1
                ? same.containsAll(names)
                : same.contains(new Given())
                        || (isJoin && same.stream().anyMatch(Other.class::isInstance));
    }

    private boolean separatesGroups(Set<Object> same) {
        return same.contains(new Given())
                || use.operands().stream().map(Other::new).anyMatch(same::contains);
    }

    /** A list of tenants would be paired with each value of another list, or of a column. */
    private boolean ties(KeyUse comparison) {
        boolean isOfRows = comparison.keys().stream().noneMatch(TenantKey::isTenant);
        return switch (comparison.kind()) {
            case EQUAL -> true;
            case AMONG ->
                    comparison.operands().size() > 1
                            ? isOfRows
                            : use.kind() != Kind.GROUP
                                    && use.kind() != Kind.SEEK
                                    && use.keys().size() == 1
                                    && (isOfRows || use.kind() == Kind.EQUAL);
            case NOT_AMONG, GROUP, USING, SEEK -> false;
        };
    }

    private void add(KeyUse comparison) {
        var same = new HashSet<Object>();
        comparison.operands().forEach(it -> member(it).ifPresent(same::add));
        if (comparison.operands().size() == 1) {
            same.add(new Given());
        }
        if (same.stream().anyMatch(String.class::isInstance)) {
            var met = tied.stream().filter(it -> !Collections.disjoint(it, same)).toList();
            tied.removeAll(met);
            met.forEach(same::addAll);
            tied.add(same);
        }
    }

    private Optional<Object> member(QueryPart operand) {
        var key = TenantKey.of(operand);
        return key.isPresent()
                ? key.filter(it -> it.decidesTenant(tables)).map(it -> it.table().getName())
                : Optional.of(operand instanceof Param ? new Given() : new Other(operand));
    }

    private Set<Object> tiedTo(String table) {
        return tied.stream().filter(it -> it.contains(table)).findFirst().orElse(Set.of());
    }
}
