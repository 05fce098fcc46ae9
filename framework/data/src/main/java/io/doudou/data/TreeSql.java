package io.doudou.data;

import static java.util.stream.Collectors.joining;

import io.doudou.data.Column.Trait;

import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.Record;
import org.jooq.ResultQuery;
import org.jooq.Select;
import org.jooq.SortField;
import org.jooq.SortOrder;
import org.jooq.impl.CustomField;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the one statement that selects records with all their children. Immutable.
 *
 * <p>One statement has one snapshot at every isolation level, which several have not. It joins each
 * table to its owner's, and is sorted so that the rows of a record are adjacent.
 *
 * <p>Joining two lists of one owner would multiply their rows. So the statement then has
 * <i>branches</i>: it is joined with the numbers of the tables that have no lists, and each row
 * joins only the tables on the path to its number. An owner with large columns gets a branch too,
 * and only that one has their values, instead of each row of its children.
 */
final class TreeSql implements JoinedQueries {

    /** The alias of the root table. */
    private static final String ROOT = "t0";

    /** Longer texts are not repeated for each child. */
    private static final int REPEATED_LENGTH_MAX = 1000;

    private final TreeTable root;
    private final Dialect dialect;
    private final boolean isComplete;
    private final List<TreeTable> branches;

    /** For each table the index of its first column in the result. */
    private final int[] offsets;

    private final String select;
    private final String joins;
    private final String order;
    private final String byKey;

    /**
     * The statement for a tree.
     *
     * @param isComplete whether it also selects the columns that records lack, as writes need them
     */
    TreeSql(TreeTable root, Dialect dialect, boolean isComplete) {
        var all = root.all();
        this.root = root;
        this.dialect = dialect;
        this.isComplete = isComplete;
        this.branches = all.stream().filter(TreeSql::hasBranch).toList();
        this.offsets = new int[all.size()];
        for (int i = 1; i < offsets.length; i++) {
            offsets[i] = offsets[i - 1] + width(all.get(i - 1));
        }
        this.select =
                all.stream().flatMap(this::selected).collect(joining(", ", "select ", " from "));
        this.joins = " " + ROOT + numbers() + joins(root);
        this.order = orderOfRows(all);
        this.byKey = byKeys(1);
    }

    TreeTable root() {
        return root;
    }

    boolean isComplete() {
        return isComplete;
    }

    int offset(TreeTable table) {
        return offsets[table.number()];
    }

    /** The number of its columns in the result. One of its key tells whether a row has joined. */
    int width(TreeTable table) {
        return isComplete
                ? table.columns().size()
                : Math.max(table.components(), table.firstKey() + 1);
    }

    /** Selects the record with a key, which is the only parameter. */
    String byKey() {
        return byKey;
    }

    /** Selects the records with that many keys. */
    String byKeys(int count) {
        var key = root.sql().placeholder(root.columns().get(root.firstKey()));
        return "%s%s%s where %s in (%s) order by %s"
                .formatted(
                        select,
                        root.sql().table(),
                        joins,
                        name(root, root.firstKey()),
                        String.join(", ", Collections.nCopies(count, key)),
                        order);
    }

    @Override
    public String around(String rest, List<String> sorting) {
        var columns = root.columns().stream().map(root.sql()::quoted).collect(joining(", "));
        var first = sorting.stream().map(part -> ROOT + "." + part + ", ").collect(joining());
        return "%s(select %s from %s%s)%s order by %s%s"
                .formatted(select, columns, root.sql().table(), rest, joins, first, order);
    }

    @Override
    public ResultQuery<Record> around(
            DSLContext jooq,
            Function<List<Field<?>>, Select<Record>> owners,
            OrderField<?>[] sorting) {
        var fields = new ArrayList<Field<?>>(List.of(root.dao().table().columns()));
        var outer = new ArrayList<SortField<?>>();
        for (var part : sorting) {
            var sort = part instanceof SortField<?> given ? given : ((Field<?>) part).asc();
            var alias = "doudou_sort_" + outer.size();
            fields.add(sort.$field().as(alias));
            outer.add(sortedLike(sort, DSL.field(ROOT + "." + dialect.quoted(alias))));
        }
        var sql = select + "({0}){2} order by " + (outer.isEmpty() ? "" : "{1}, ") + order;
        // As plain SQL, the joins would be refused for their tables with tenants.
        var limited =
                CustomField.of("joins", SQLDataType.OTHER, context -> context.sql(joins, true));
        return jooq.resultQuery(sql, owners.apply(fields), DSL.list(outer), limited);
    }

    @Override
    public Row rows(ResultSet result) throws SQLException {
        return new TreeRow(new TreeReader(this, result, dialect)::next, dialect);
    }

    private static SortField<?> sortedLike(SortField<?> model, Field<?> field) {
        var sorted = model.$sortOrder() == SortOrder.DESC ? field.desc() : field.asc();
        return model.$nullOrdering() == null ? sorted : sorted.$nullOrdering(model.$nullOrdering());
    }

    private static boolean hasBranch(TreeTable table) {
        return table.lists().isEmpty() || table.columns().stream().anyMatch(TreeSql::isLarge);
    }

    private static boolean isLarge(Column<?> column) {
        var type = column.type().plain();
        boolean hasLength = type.equals(ColumnTypes.STRING) || type.equals(ColumnTypes.BYTES);
        return !column.is(Trait.KEY)
                && (type instanceof JsonType
                        || (hasLength && column.isLongerThan(REPEATED_LENGTH_MAX)));
    }

    private Stream<String> selected(TreeTable table) {
        return table.columns().stream().limit(width(table)).map(each -> selected(table, each));
    }

    private String selected(TreeTable table, Column<?> column) {
        var value = column.type().selected(name(table, column), dialect);
        return table.lists().isEmpty() || !isLarge(column)
                ? value
                : "case when branch.n = %s then %s end".formatted(table.number(), value);
    }

    private String numbers() {
        return branches.size() == 1
                ? ""
                : branches.stream()
                        .map(table -> "select " + table.number() + " as n")
                        .collect(joining(" union all ", " cross join (", ") branch"));
    }

    private String joins(TreeTable owner) {
        return owner.lists().stream()
                .map(list -> join(owner, list) + joins(list))
                .collect(joining());
    }

    private String join(TreeTable owner, TreeTable list) {
        var join =
                " left join %s t%s on %s = %s"
                                .formatted(
                                        list.sql().table(),
                                        list.number(),
                                        name(list, list.foreignKey()),
                                        name(owner, owner.firstKey()))
                        + sameTenant(owner, list);
        return branches.size() == 1
                ? join
                : join + " and branch.n between %s and %s".formatted(list.number(), list.last());
    }

    /** A foreign key does not keep a child's own DAO from naming the owner of another tenant. */
    private static String sameTenant(TreeTable owner, TreeTable list) {
        var ofOwner = owner.sql().tenant();
        var ofList = list.sql().tenant();
        return ofOwner == null || ofList == null
                ? ""
                : " and %s = %s"
                        .formatted(name(list, ofList.column()), name(owner, ofOwner.column()));
    }

    /** An owner's own branch has the lowest number in its subtree, so its values come first. */
    private String orderOfRows(List<TreeTable> all) {
        var parts = new ArrayList<>(List.of(name(root, root.firstKey())));
        if (branches.size() > 1) {
            parts.add("branch.n");
        }
        all.stream().skip(1).forEach(list -> addOrder(list, parts));
        return String.join(", ", parts);
    }

    private void addOrder(TreeTable list, List<String> parts) {
        for (var sort : list.mapping().link().order()) {
            parts.add(name(list, sort.column()) + (sort.isDescending() ? " desc" : ""));
        }
        if (list.position() >= 0) {
            parts.add(name(list, list.position()));
        }
        if (!list.isKeyless()) {
            for (int key : list.dao().indexes(Trait.KEY)) {
                parts.add(name(list, key));
            }
        }
    }

    private static String name(TreeTable table, int column) {
        return name(table, table.columns().get(column));
    }

    private static String name(TreeTable table, Column<?> column) {
        return "t" + table.number() + "." + table.sql().quoted(column);
    }
}
