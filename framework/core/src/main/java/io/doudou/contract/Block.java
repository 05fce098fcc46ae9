package io.doudou.contract;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * An operation or a type of a contract.
 *
 * @param name that of the Java method, the topic, the table or the Java type
 * @param members sorted by number, so that two branches that each add one conflict
 */
public record Block(
        Kind kind, String name, Map<Attribute, String> attributes, List<Member> members) {

    private static final Comparator<Member> ORDER =
            Comparator.comparing((Member each) -> each.kind() == Member.Kind.RETURNS)
                    .thenComparingInt(Member::number)
                    .thenComparing(Member::kind)
                    .thenComparing(Member::name)
                    .thenComparing(Member::type);

    /** The first word of its line. */
    public enum Kind {
        METHOD,
        TOPIC,
        ROW,
        RECORD,
        ENUM,
        SEALED
    }

    public Block {
        attributes = Map.copyOf(attributes);
        members = members.stream().sorted(ORDER).toList();
    }

    public boolean isType() {
        return switch (kind) {
            case METHOD, TOPIC, ROW -> false;
            case RECORD, ENUM, SEALED -> true;
        };
    }

    public boolean has(Attribute attribute) {
        return attributes.containsKey(attribute);
    }

    /** The value of an attribute; empty if it is absent. */
    public String get(Attribute attribute) {
        return attributes.getOrDefault(attribute, "");
    }

    /** A copy in which it and its members have only the chosen attributes. */
    public Block only(Predicate<Attribute> isKept) {
        var kept =
                members.stream().map(each -> each.with(Attribute.only(each.attributes(), isKept)));
        return new Block(kind, name, Attribute.only(attributes, isKept), kept.toList());
    }

    /** A copy without what only gRPC and go-micro send. */
    Block overHttp() {
        return new Block(
                kind,
                name,
                Attribute.only(attributes, each -> each != Attribute.PROCEDURE),
                members.stream().map(each -> each.withNumber(Member.NO_NUMBER)).toList());
    }

    /** The members that are not removed, by {@link Member#key}. */
    public Map<String, Member> present() {
        var present = new LinkedHashMap<String, Member>();
        for (var member : members) {
            if (!member.has(Attribute.REMOVED)) {
                present.put(member.key(), member);
            }
        }
        return present;
    }
}
