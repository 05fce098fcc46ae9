package io.doudou.generator.model;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rules of a record that follows another service's JSON.
 *
 * @param remainder the name of its last component if that is a {@code Remainder}, which is no
 *     member in JSON and so not among the record's components
 * @param unknownFields likewise, for {@code UnknownFields}
 * @param notSent the names of the components with {@code @NotSent}
 * @param nullIfSet the names of the components with {@code @NullIfSet}
 * @param readOnly the names of the components with {@code @ReadOnly}
 * @param writeOnly the names of the components with {@code @WriteOnly}
 */
public record ForeignRules(
        Optional<String> remainder,
        Optional<String> unknownFields,
        List<Discriminator> discriminators,
        Set<String> notSent,
        Set<String> nullIfSet,
        Set<String> readOnly,
        Set<String> writeOnly) {

    /** The rules of an ordinary record. */
    public static final ForeignRules NONE =
            new ForeignRules(
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    Set.of());

    public ForeignRules {
        discriminators = List.copyOf(discriminators);
        notSent = Set.copyOf(notSent);
        nullIfSet = Set.copyOf(nullIfSet);
        readOnly = Set.copyOf(readOnly);
        writeOnly = Set.copyOf(writeOnly);
    }

    /** Whether the record has other members in requests than in responses. */
    public boolean differsByDirection() {
        return !readOnly.isEmpty() || !writeOnly.isEmpty();
    }

    /** The discriminator in the member of this name. */
    public Optional<Discriminator> discriminator(String member) {
        return discriminators.stream().filter(each -> each.member().equals(member)).findFirst();
    }

    /** The discriminators that have no component. */
    public List<Discriminator> fixed() {
        return discriminators.stream().filter(Discriminator::isFixed).toList();
    }

    /**
     * A {@code @Discriminator}.
     *
     * @param values strings, booleans and decimals; at least one
     * @param isFixed whether the record has no component for the member
     */
    public record Discriminator(
            String member, List<Object> values, boolean isAssumed, boolean isFixed) {

        public Discriminator {
            values = List.copyOf(values);
        }
    }
}
