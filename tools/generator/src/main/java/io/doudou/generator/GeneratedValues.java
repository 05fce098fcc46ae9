package io.doudou.generator;

import static io.doudou.generator.CallScanner.has;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Follows the keys and times that an insert generates, through the results of DAOs and of jOOQ. */
final class GeneratedValues {

    private static final String DAO = "io.doudou.data.Dao.";
    private static final Pattern INSERTS = Pattern.compile(DAO + "insert(All|IfAbsent)?");
    private static final Pattern UPDATES = Pattern.compile(DAO + "up(date|sert)(Columns|Present)?");
    private static final Pattern READS_BY_KEY = Pattern.compile(DAO + "(get|lock)");
    private static final Pattern RETURNS =
            Pattern.compile("org\\.jooq\\.InsertReturningStep\\.returning(Result)?");
    private static final Pattern FETCHES =
            Pattern.compile("org\\.jooq\\.\\w+\\.(fetch\\w*|get|getValue|into)");
    private static final Pattern READS_BY_POSITION =
            Pattern.compile("org\\.jooq\\.Record\\d+\\.value\\d+");
    private static final Pattern NEXT_WORD = Pattern.compile("_(.)");

    private final FlowScanner scanner;
    private final Function<TreePath, Value> values;
    private final Function<TreePath, Value> sources;

    /**
     * @param values gives the value of an expression
     * @param sources gives a value that this insert generates
     */
    GeneratedValues(
            FlowScanner scanner,
            Function<TreePath, Value> values,
            Function<TreePath, Value> sources) {
        this.scanner = scanner;
        this.values = values;
        this.sources = sources;
    }

    /** Empty for a call that neither writes nor reads such a row. */
    Optional<Value> resultOf(TreePath call) {
        var name = scanner.nameOf(call);
        var first = Paths.argumentsOf(call).stream().findFirst();
        if (INSERTS.matcher(name).matches()) {
            return Optional.of(inserted(call));
        } else if (UPDATES.matcher(name).matches()) {
            return first.map(values);
        } else if (READS_BY_KEY.matcher(name).matches()) {
            return first.map(key -> rowOf(call, values.apply(key)));
        } else if (name.equals(DAO + "find")) {
            return first.filter(it -> scanner.nameOf(it).equals("org.jooq.Field.eq"))
                    .map(it -> found(call, it));
        } else if (RETURNS.matcher(name).matches()) {
            return Optional.of(returned(call));
        } else if (FETCHES.matcher(name).matches()) {
            return Paths.receiverOf(call).map(values).map(result -> fetched(result, first));
        } else if (READS_BY_POSITION.matcher(name).matches()) {
            var position = name.substring(name.lastIndexOf('.') + 1);
            return Paths.receiverOf(call).map(values).map(row -> row.component(position));
        }
        return Optional.empty();
    }

    private Value inserted(TreePath call) {
        var generated = sources.apply(call);
        var filled = componentsOf(recordOf(call), GeneratedValues::isFilledByInsert);
        return Value.anyOf(
                Stream.concat(
                                filled.stream().map(generated::asComponent),
                                Paths.argumentsOf(call).stream().map(values))
                        .toList());
    }

    private Value rowOf(TreePath call, Value key) {
        var ids = componentsOf(recordOf(call), it -> has(it, "jakarta.persistence.Id"));
        return ids.size() == 1 ? key.asComponent(ids.getFirst()) : Value.UNKNOWN;
    }

    private Value found(TreePath find, TreePath equality) {
        var compared = Paths.argumentsOf(equality).getFirst();
        var column = Paths.receiverOf(equality).map(GeneratedValues::componentOf).orElse("");
        return insertOf(compared.getLeaf().toString(), find)
                .map(this::inserted)
                .orElseGet(() -> values.apply(compared).asComponent(column));
    }

    /** An earlier statement that has put the compared expression into the same table. */
    private Optional<TreePath> insertOf(String compared, TreePath find) {
        return callsBefore(find)
                .filter(it -> INSERTS.matcher(scanner.nameOf(it)).matches())
                .filter(it -> recordOf(it).equals(recordOf(find)))
                .filter(it ->
                        Paths.argumentsOf(it).stream()
                                .flatMap(row -> scanner.assignments().behind(row).stream())
                                .anyMatch(part -> part.getLeaf().toString().equals(compared)))
                .findFirst();
    }

    /** The expressions of the statements that have run whenever some code runs. */
    private static Stream<TreePath> callsBefore(TreePath code) {
        return Stream.iterate(code, it -> it.getParentPath() != null, TreePath::getParentPath)
                .filter(it -> it.getParentPath().getLeaf() instanceof BlockTree)
                .flatMap(own ->
                        Paths.childrenOf(own.getParentPath()).stream()
                                .takeWhile(it -> !it.getLeaf().equals(own.getLeaf())))
                .filter(it ->
                        it.getLeaf() instanceof ExpressionStatementTree
                                || it.getLeaf() instanceof VariableTree)
                .flatMap(it -> Paths.childrenOf(it).stream());
    }

    /** A row of jOOQ has each column under its name, and under its position. */
    private Value returned(TreePath call) {
        var generated = sources.apply(call);
        var filled = componentsOf(tableOf(call), GeneratedValues::isFilledByInsert);
        var columns = Paths.argumentsOf(call);
        var parts = new ArrayList<>(columns.isEmpty() ? filled : List.<String>of());
        for (int i = 0; i < columns.size(); i++) {
            var name = componentOf(columns.get(i));
            if (filled.contains(name)) {
                parts.addAll(List.of(name, "value" + (i + 1)));
            }
        }
        return Value.anyOf(parts.stream().map(generated::asComponent).toList());
    }

    private Value fetched(Value result, Optional<TreePath> choice) {
        return choice.filter(it -> !it.getLeaf().toString().endsWith(".class"))
                .map(column -> result.component(componentOf(column)))
                .orElse(result);
    }

    /** {@code createdAt} for {@code ORDER.CREATED_AT}. */
    private static String componentOf(TreePath column) {
        var constant = column.getLeaf().toString().replaceAll("(?s).*\\.", "");
        return NEXT_WORD
                .matcher(constant.toLowerCase(Locale.ROOT))
                .replaceAll(it -> Matcher.quoteReplacement(it.group(1).toUpperCase(Locale.ROOT)));
    }

    private Optional<TypeElement> recordOf(TreePath callOfDao) {
        return Paths.receiverOf(callOfDao).flatMap(it -> Tables.recordOf(it, scanner));
    }

    private Optional<TypeElement> tableOf(TreePath stepOfInsert) {
        return scanner.nameOf(stepOfInsert).equals("org.jooq.DSLContext.insertInto")
                ? Tables.recordOf(Paths.argumentsOf(stepOfInsert).getFirst(), scanner)
                : Paths.receiverOf(stepOfInsert).flatMap(this::tableOf);
    }

    private static List<String> componentsOf(Optional<TypeElement> row, Predicate<Element> which) {
        return row.stream()
                .flatMap(it -> ElementFilter.fieldsIn(it.getEnclosedElements()).stream())
                .filter(which)
                .map(it -> it.getSimpleName().toString())
                .toList();
    }

    private static boolean isFilledByInsert(Element field) {
        return has(field, "jakarta.persistence.GeneratedValue")
                || has(field, "io.doudou.data.CreatedAt")
                || has(field, "io.doudou.data.ChangedAt");
    }
}
