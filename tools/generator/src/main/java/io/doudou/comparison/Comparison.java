package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.comparison.Matching.Operation;
import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.contract.Use;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Asks for each value whether a reader of one version understands a writer of the other. The
 * compiler and {@code can-deploy} differ only in the readers and writers that they ask about.
 */
public final class Comparison {

    private static final List<Attribute> MUST_STAY =
            List.of(
                    Attribute.VERSION,
                    Attribute.STATUS,
                    Attribute.DISCRIMINATOR,
                    Attribute.KEY,
                    Attribute.ENCODING);

    /** Begins the encoding of a table with tenants; the name of its column follows. */
    private static final String TENANT = "tenant:";

    private final Contract before;
    private final Contract after;
    private final LocalDate today;
    private final Matching matching;

    /**
     * By name and change, because a type that several interfaces use is in each of their sections.
     */
    private final Map<List<String>, Break> breaks = new LinkedHashMap<>();

    private Comparison(Contract before, Contract after, LocalDate today) {
        this.today = today;
        this.before = before;
        this.after = after;
        this.matching = new Matching(before, after);
    }

    /**
     * The breaks; none if the versions can be deployed and rolled back in any order.
     *
     * @param today decides whether the date of a {@code Sunset} has come
     */
    public static List<Break> between(Contract before, Contract after, LocalDate today) {
        return before.sections().equals(after.sections())
                ? List.of()
                : new Comparison(before, after, today).breaks();
    }

    private List<Break> breaks() {
        compareOperations();
        var namesakes = new Namesakes(after);
        for (var match : matching.matches()) {
            compare(match);
            Consumer<Break> ofBlock = found -> add(namesakes.distinguish(match, found));
            new MemberComparison(match, matching, ofBlock).compare();
            if (match.before.isType() && match.hasRules()) {
                new ToleranceComparison(match, ofBlock).compare();
            }
            if (match.before.kind() == Block.Kind.METHOD && match.hasRules()) {
                new RuleComparison(match, this::add).compare();
            }
        }
        return List.copyOf(breaks.values());
    }

    private void compareOperations() {
        var children = new ChildTables(matching);
        for (var each : matching.removed()) {
            add(children.removed(each).orElseGet(() -> removed(each)));
        }
        var old = Matching.operations(before);
        for (var each : matching.added()) {
            checkRoute(each, old);
            EventKind.added(each, old).ifPresent(this::add);
            children.added(each).ifPresent(this::add);
        }
    }

    private void add(Break found) {
        if (!found.uses().isEmpty()) {
            breaks.merge(List.of(found.name(), found.change()), found, Break::and);
        }
    }

    private Break removed(Operation old) {
        var section = old.section();
        boolean isWhole =
                section.kind() == Section.Kind.SERVICE
                        && after.section(section.javaName()).isEmpty();
        var name = isWhole ? section.simpleName() : section.nameOf(old.block());
        var remedy =
                isWhole
                        ? Remedies.keepInterface(section)
                        : Remedies.keepOperation(section, old.block());
        return new Break(
                        name,
                        Break.REMOVED,
                        remedy,
                        removal(old),
                        List.of(Use.of(section, old.block())),
                        successor(section))
                .announced(isRetired(old.block()));
    }

    /** While its topic remains, a subscriber loses nothing by knowing a kind that is not sent. */
    private Direction removal(Operation old) {
        return EventKind.sharingTopic(old, Matching.operations(after)).isEmpty()
                ? Direction.BOTH
                : Direction.NEW_READERS;
    }

    /** Dates in this form sort like text. */
    private boolean isRetired(Block old) {
        return old.has(Attribute.DEPRECATED)
                || (old.has(Attribute.SUNSET)
                        && old.get(Attribute.SUNSET).compareTo(today.toString()) <= 0);
    }

    /** Where the user most likely made the change that removed an operation of this section. */
    private Location successor(Section old) {
        boolean remains = after.section(old.javaName()).isPresent();
        return matching.added().stream()
                .filter(each ->
                        remains
                                ? each.section().javaName().equals(old.javaName())
                                : each.section().kind() == old.kind())
                .map(Operation::location)
                .findFirst()
                .orElse(remains ? new Location(old.javaName(), "", "") : Location.NONE);
    }

    private void checkRoute(Operation added, List<Operation> earlier) {
        for (var old : earlier) {
            if (old.section().name().equals(added.section().name())
                    && RoutePatterns.captures(old.block(), added.block())) {
                var change =
                        "is new, and its requests also match " + old.block().get(Attribute.ROUTE);
                add(
                        new Break(
                                added.section().nameOf(added.block()),
                                change,
                                "Choose a path that no older route matches",
                                Direction.OLD_READERS,
                                List.of(Use.of(old.section(), old.block())),
                                added.location()));
            }
        }
    }

    private void compare(Match match) {
        if (!match.before.isType() && !match.oldSection.name().equals(match.newSection.name())) {
            add(
                    new Break(
                            match.oldSection.name(),
                            "was renamed to " + match.newSection.name(),
                            Remedies.keepName(match.oldSection),
                            Direction.BOTH,
                            match.uses(),
                            new Location(match.newSection.javaName(), "", "")));
        }
        if (match.before.attributes().equals(match.after.attributes())) {
            return;
        }
        if (!RoutePatterns.of(match.before).equals(RoutePatterns.of(match.after))
                || RoutePatterns.movesVariable(match.before, match.after)) {
            compare(match, Attribute.ROUTE);
        }
        if (!match.before.get(Attribute.PROCEDURE).isEmpty()) {
            compare(match, Attribute.PROCEDURE);
        }
        if (match.before.kind() == Block.Kind.ROW) {
            compareTenants(match);
        } else {
            MUST_STAY.forEach(attribute -> compare(match, attribute));
        }
    }

    /**
     * Files from before 0.6.0 do not say whether a table has tenants. It had none if it lacked the
     * column, or if the file says so of another table.
     */
    private void compareTenants(Match match) {
        var old = match.before.get(Attribute.ENCODING);
        var now = match.after.get(Attribute.ENCODING);
        if (old.equals(now) || !(old.startsWith(TENANT) || now.startsWith(TENANT))) {
            return;
        }
        if (!old.isEmpty() || namesScopes(before) || lacksColumn(match.before, now)) {
            add(
                    new Break(
                            match.oldSection.nameOf(match.before),
                            (old.isEmpty() ? "got a" : "changed its")
                                    + " @TenantId, so one of the versions shows the rows of other"
                                    + " tenants",
                            old.isEmpty()
                                    ? "Admit a second tenant only after all nodes without it have"
                                            + " stopped"
                                    : "Keep it, or stop all nodes of the other version first",
                            Direction.BOTH,
                            match.uses(),
                            match.location("")));
        }
    }

    private static boolean namesScopes(Contract contract) {
        return contract.sections().stream()
                .flatMap(it -> it.blocks().stream())
                .anyMatch(it -> it.kind() == Block.Kind.ROW && it.has(Attribute.ENCODING));
    }

    private static boolean lacksColumn(Block row, String scope) {
        return row.present().values().stream().noneMatch(it -> scope.equals(TENANT + it.name()));
    }

    private void compare(Match match, Attribute attribute) {
        var old = match.before.attributes();
        if (!Objects.equals(old.get(attribute), match.after.attributes().get(attribute))) {
            add(
                    new Break(
                            match.oldSection.nameOf(match.before),
                            attribute.change(old, match.after.attributes()),
                            Remedies.keep(attribute, match.before, match.after),
                            Direction.BOTH,
                            match.uses(),
                            match.location("")));
        }
    }
}
