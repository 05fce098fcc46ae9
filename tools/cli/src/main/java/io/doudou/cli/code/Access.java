package io.doudou.cli.code;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ModifiersTree;

import java.util.List;
import java.util.Optional;

/**
 * The access rule of a method, as its source says it.
 *
 * @param roles Java expressions, sorted; a caller needs one of them
 */
public record Access(Kind kind, List<String> roles) {

    static final Access UNSAID = new Access(Kind.UNSAID, List.of());

    /** From the weakest to the strictest. */
    public enum Kind {
        ANYONE,
        /** Open without configured logins; with them, a login is required by default. */
        UNSAID,
        LOGGED_IN,
        IN_ROLE,
        NOBODY
    }

    /** The rule among the annotations of a method or an interface. */
    static Optional<Access> of(ModifiersTree modifiers) {
        return modifiers.getAnnotations().stream().flatMap(it -> of(it).stream()).findFirst();
    }

    private static Optional<Access> of(AnnotationTree annotation) {
        return switch (Endpoint.nameOf(annotation)) {
            case "PermitAll" -> Optional.of(new Access(Kind.ANYONE, List.of()));
            case "Authenticated" -> Optional.of(new Access(Kind.LOGGED_IN, List.of()));
            case "DenyAll" -> Optional.of(new Access(Kind.NOBODY, List.of()));
            case "RolesAllowed" -> Optional.of(inRole(Endpoint.valuesOf(annotation)));
            default -> Optional.empty();
        };
    }

    private static Access inRole(List<String> roles) {
        return roles.contains("\"**\"")
                ? new Access(Kind.LOGGED_IN, List.of())
                : new Access(Kind.IN_ROLE, roles.stream().sorted().toList());
    }

    /** Whether it may admit a caller that the other rule refuses. */
    public boolean isWeakerThan(Access other) {
        return kind == other.kind
                ? !roles.stream().allMatch(other::admits)
                : kind.compareTo(other.kind) < 0;
    }

    private boolean admits(String role) {
        return roles.stream().anyMatch(each -> parts(role).containsAll(parts(each)));
    }

    /** The literal {@code "a && b"} stands for two roles together. */
    private static List<String> parts(String role) {
        return List.of(role.replace(" && ", "\"\n\"").split("\n"));
    }

    @Override
    public String toString() {
        return switch (kind) {
            case ANYONE -> "@PermitAll";
            case UNSAID -> "no access rule";
            case LOGGED_IN -> "@Authenticated";
            case IN_ROLE ->
                    (roles.size() == 1 ? "@RolesAllowed(%s)" : "@RolesAllowed({%s})")
                            .formatted(String.join(", ", roles));
            case NOBODY -> "@DenyAll";
        };
    }
}
