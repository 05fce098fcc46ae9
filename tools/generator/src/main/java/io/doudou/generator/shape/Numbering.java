package io.doudou.generator.shape;

import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Problem;
import io.doudou.generator.shape.NumberLock.Line;
import io.doudou.generator.shape.Shapes.Constant;
import io.doudou.generator.shape.Shapes.EnumDescriptor;
import io.doudou.generator.shape.Shapes.Message;
import io.doudou.generator.shape.Shapes.Removed;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Numbers the messages of one service according to its field-number file. Not thread-safe. */
final class Numbering {

    private final Map<String, Map<String, Line>> lines = new TreeMap<>();
    private final List<Problem> problems = new ArrayList<>();

    Numbering(Map<String, Map<String, Line>> known) {
        known.forEach((message, entries) -> lines.put(message, new HashMap<>(entries)));
    }

    /** The updated field-number file. Messages that are no longer used keep their lines. */
    NumberLock lock(Map<String, String> names) {
        return new NumberLock(lines, names);
    }

    List<Problem> problems() {
        return problems;
    }

    /** Messages generated from a {@code .proto} file keep the numbers of that file. */
    Message number(Message message) {
        var known = linesOf(message.name());
        var fields = new ArrayList<Field>();
        for (var field : message.fields()) {
            var type = field.wireType();
            var origin = field.origin();
            fields.add(
                    field.isFixed()
                            ? field
                            : field.withNumber(
                                    number(message.name(), field.name(), type, 1, origin)));
        }
        fields.sort(Comparator.comparingInt(Field::number));
        var removed = markRemoved(known, fields.stream().map(Field::name).toList());
        return message.with(fields, removed);
    }

    EnumDescriptor number(EnumDescriptor type) {
        var known = linesOf(type.name());
        var list = new ArrayList<Constant>();
        for (var each : type.list()) {
            var name = each.name();
            var number =
                    each.isFixed()
                            ? each.number()
                            : number(type.name(), name, NumberLock.CONSTANT, 0, Origin.NONE);
            list.add(new Constant(number, name, each.isFixed(), each.doc()));
        }
        list.sort(Comparator.comparingInt(Constant::number));
        var removed = markRemoved(known, list.stream().map(Constant::name).toList());
        removed.stream()
                .filter(each -> each.number() == 0)
                .forEach(each -> reportZeroRemoved(type, each));
        return new EnumDescriptor(type.name(), type.owner(), type.doc(), list, removed);
    }

    /** An absent enum field means number 0, so that number can never move to another constant. */
    private void reportZeroRemoved(EnumDescriptor type, Removed gone) {
        problems.add(
                new Problem(
                        Origin.NONE,
                        ("%s.%s has number 0 on the wire, for which callers leave the field out;"
                                        + " keep the constant")
                                .formatted(type.name(), gone.name())));
    }

    private Map<String, Line> linesOf(String message) {
        return lines.computeIfAbsent(message, _ -> new HashMap<>());
    }

    private int number(String message, String name, String type, int first, Origin origin) {
        var known = linesOf(message);
        var line = known.get(name);
        if (line != null && !line.type().equals(type)) {
            problems.add(new Problem(origin, typeChangedMessage(message, line, type)));
            return line.number();
        }
        var number = line == null ? next(known, first) : line.number();
        known.put(name, new Line(name, number, type, false));
        return number;
    }

    private static int next(Map<String, Line> known, int first) {
        return known.values().stream().mapToInt(each -> each.number() + 1).reduce(first, Math::max);
    }

    private static String typeChangedMessage(String message, Line line, String type) {
        return ("%s.%s %s %s with number %s on the wire, and cannot become %s; keep it, and add an"
                        + " optional component with the new type, or delete its line in"
                        + " the lock file if no client uses it")
                .formatted(
                        message,
                        line.name(),
                        line.isRemoved() ? "was once" : "is",
                        line.type(),
                        line.number(),
                        type);
    }

    private static List<Removed> markRemoved(Map<String, Line> known, List<String> names) {
        var kept = new HashSet<>(names);
        known.values().stream()
                .filter(line -> !kept.contains(line.name()))
                .toList()
                .forEach(line -> known.put(line.name(), line.removed()));
        return known.values().stream()
                .filter(Line::isRemoved)
                .sorted(Comparator.comparingInt(Line::number))
                .map(line -> new Removed(line.number(), line.name()))
                .toList();
    }
}
