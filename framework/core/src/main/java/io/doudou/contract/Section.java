package io.doudou.contract;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a contract that comes from one service interface, topic interface or table record.
 *
 * @param javaName the qualified name of that type
 * @param name that of the service in the registry, or of the table; empty for topics
 * @param blocks the operations, then the types that they reach, each sorted by name
 * @param format that of its file; in the first, a rule that is absent is unknown
 */
public record Section(Kind kind, String javaName, String name, List<Block> blocks, int format) {

    private static final Comparator<Block> ORDER =
            Comparator.comparing(Block::isType).thenComparing(Block::name);

    /** The first word of its line. */
    public enum Kind {
        SERVICE,
        TOPICS,
        TABLE
    }

    public Section {
        blocks = blocks.stream().sorted(ORDER).toList();
    }

    public Section(Kind kind, String javaName, String name, List<Block> blocks) {
        this(kind, javaName, name, blocks, Contract.FORMAT);
    }

    public Section with(List<Block> others) {
        return new Section(kind, javaName, name, others, format);
    }

    /** Whether it says who may call its methods, and all else that format 1 lacks. */
    public boolean hasRules() {
        return format > Contract.FIRST_FORMAT;
    }

    Section inFirstFormat() {
        var plain = blocks.stream().map(each -> each.only(Attribute::isInFirstFormat));
        return new Section(kind, javaName, name, plain.toList(), Contract.FIRST_FORMAT);
    }

    /** A service as its callers see it if it speaks only HTTP; any other section as it is. */
    public Section overHttp() {
        return kind == Kind.SERVICE ? with(blocks.stream().map(Block::overHttp).toList()) : this;
    }

    /** The name of one of its blocks in messages. */
    public String nameOf(Block block) {
        return block.kind() == Block.Kind.METHOD ? simpleName() + "." + block.name() : block.name();
    }

    /** The methods, the topics, or the row of the table. */
    public List<Block> operations() {
        return blocks.stream().filter(each -> !each.isType()).toList();
    }

    /** The record, enum or sealed interface of this name. */
    public Optional<Block> type(String typeName) {
        var key = new Block(Block.Kind.RECORD, typeName, Map.of(), List.of());
        int index = Collections.binarySearch(blocks, key, ORDER);
        return index < 0 ? Optional.empty() : Optional.of(blocks.get(index));
    }

    /** The record, enum or sealed interface of a member, or of its elements. */
    public Optional<Block> typeOf(Member member) {
        return type(TypeNames.innermost(member.type()));
    }

    public String simpleName() {
        return javaName.substring(javaName.lastIndexOf('.') + 1);
    }

    public String packageName() {
        return javaName.substring(0, Math.max(0, javaName.lastIndexOf('.')));
    }
}
