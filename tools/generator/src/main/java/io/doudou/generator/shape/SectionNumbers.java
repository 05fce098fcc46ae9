package io.doudou.generator.shape;

import io.doudou.comparison.FieldNumbers;
import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Member;
import io.doudou.contract.Section;
import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Problem;
import io.doudou.generator.shape.NumberLock.Line;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Carries field numbers between the message descriptors of an interface and its section of a
 * contract.
 */
public final class SectionNumbers {

    private final boolean isFromProto;
    private final Map<String, Shapes.Message> messages = new HashMap<>();

    /** The name of the message that holds the parameters, by method. */
    private final Map<String, String> requests = new HashMap<>();

    private SectionNumbers(Shapes shapes, Section section) {
        this.isFromProto = shapes.isFromProto();
        shapes.messages().forEach(each -> messages.put(each.name(), each));
        for (var procedure : shapes.procedures()) {
            var method = procedure.method().name();
            var request = messages.get(procedure.request());
            if (request != null && request.owner().equals(section.javaName() + "." + method)) {
                requests.put(method, request.name());
            }
        }
    }

    /**
     * A section and message descriptors with the same numbers.
     *
     * @param problems conflicts with field-number files that the contract has not taken over
     */
    public record Numbered(Section section, Shapes shapes, List<Problem> problems) {}

    /**
     * Numbers an interface. The released contract decides, then the field-number files, then the
     * position. So the first contract of a project has the numbers that it used before.
     */
    public static Numbered of(
            Section section, Shapes shapes, Contract released, NumberLock own, NumberLock shared) {
        var numbers = new SectionNumbers(shapes, section);
        var locked = own.number(shapes, shared);
        var unreleased = numbers.withNumbers(section, locked);
        boolean isReleased = released.section(section.javaName()).isPresent();
        if (!isReleased && own.isTakenOver()) {
            var message =
                    "the field numbers of this interface were moved to %s, which lacks them; take it from version control, or delete %s if no program has the .proto file"
                            .formatted(Contract.FILE, section.simpleName() + NumberLock.SUFFIX);
            return new Numbered(unreleased, shapes, List.of(new Problem(Origin.NONE, message)));
        }
        if (released.isEmpty()) {
            return new Numbered(unreleased, locked.shapes(), locked.problems());
        }
        var assigned = FieldNumbers.assign(released, unreleased);
        var lock = lock(assigned, shapes, own);
        var problems = isReleased ? List.<Problem>of() : locked.problems();
        return new Numbered(assigned, lock.number(shapes, NumberLock.EMPTY).shapes(), problems);
    }

    /** The numbers of a section, with the names of the interface's field-number file. */
    public static NumberLock lock(Section section, Shapes shapes, NumberLock own) {
        return new NumberLock(new SectionNumbers(shapes, section).lines(section), own.names());
    }

    private String messageName(Block block) {
        return block.isType() ? block.name() : requests.getOrDefault(block.name(), "");
    }

    private Section withNumbers(Section section, NumberLock.Numbered locked) {
        var blocks = new ArrayList<Block>();
        for (var block : section.blocks()) {
            var name = messageName(block);
            var own = locked.lock().lines().getOrDefault(name, Map.of());
            blocks.add(
                    withNumbers(
                            block,
                            locked.shared()
                                    .lines()
                                    .getOrDefault(locked.lock().protoName(name), own)));
        }
        return new Section(section.kind(), section.javaName(), section.name(), blocks);
    }

    private static Block withNumbers(Block block, Map<String, Line> lines) {
        var members = new ArrayList<Member>();
        for (var member : block.members()) {
            var line = lines.get(member.name());
            members.add(
                    line == null || member.has(Attribute.FIXED)
                            ? member
                            : member.withNumber(line.number()));
        }
        var kind = block.kind() == Block.Kind.ENUM ? Member.Kind.CONSTANT : Member.Kind.FIELD;
        for (var line : lines.values()) {
            if (line.isRemoved()) {
                members.add(Member.removed(kind, line.name(), Member.UNKNOWN_TYPE, line.number()));
            }
        }
        return new Block(block.kind(), block.name(), block.attributes(), members);
    }

    private Map<String, Map<String, Line>> lines(Section section) {
        var lines = new HashMap<String, Map<String, Line>>();
        for (var block : section.blocks()) {
            if (!messageName(block).isEmpty() && !isFromProto) {
                lines.put(messageName(block), lines(block));
            }
        }
        return lines;
    }

    private Map<String, Line> lines(Block block) {
        var types = new HashMap<String, String>();
        Optional.ofNullable(messages.get(messageName(block)))
                .ifPresent(message ->
                        message.fields().forEach(each -> types.put(each.name(), each.wireType())));
        var lines = new HashMap<String, Line>();
        block.members().stream()
                .filter(each -> each.number() != Member.NO_NUMBER && !each.has(Attribute.FIXED))
                .sorted(Comparator.comparing(each -> each.has(Attribute.REMOVED)))
                .forEach(each -> {
                    boolean isRemoved = each.has(Attribute.REMOVED);
                    // A field that changed its type has left a number behind, but not its
                    // name.
                    var name =
                            isRemoved && lines.containsKey(each.name())
                                    ? each.name() + "_was_" + each.number()
                                    : each.name();
                    lines.put(
                            name,
                            new Line(
                                    name,
                                    each.number(),
                                    types.getOrDefault(name, NumberLock.CONSTANT),
                                    isRemoved));
                });
        return lines;
    }
}
