package io.doudou.contract;

/**
 * An operation of the earlier contract that reaches a value.
 *
 * @param javaName that of its section
 * @param service the name of its section
 * @param operation the name of the Java method, the topic or the table
 */
public record Use(Role role, String javaName, String service, String operation) {

    /** How the value travels, which decides who reads it. */
    public enum Role {
        REQUEST,
        RESPONSE,
        EVENT,
        STORED
    }

    /** The use of an operation as a whole. */
    public static Use of(Section section, Block operation) {
        var role =
                switch (section.kind()) {
                    case SERVICE -> Role.REQUEST;
                    case TOPICS -> Role.EVENT;
                    case TABLE -> Role.STORED;
                };
        return new Use(role, section.javaName(), section.name(), operation.name());
    }

    public static Use of(Section section, Block operation, Member member) {
        return member.kind() == Member.Kind.RETURNS || member.kind() == Member.Kind.FAILS
                ? new Use(Role.RESPONSE, section.javaName(), section.name(), operation.name())
                : of(section, operation);
    }
}
