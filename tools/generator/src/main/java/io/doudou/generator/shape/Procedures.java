package io.doudou.generator.shape;

import io.doudou.generator.model.BodyKind;
import io.doudou.generator.model.Declaration;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

import java.util.HashSet;
import java.util.Set;

/** Maps methods to procedures, as gRPC and go-micro call them: their names and request messages. */
public final class Procedures {

    private Procedures() {}

    /**
     * Whether a method can be called as a procedure. These methods are HTTP-only: those with files
     * or raw bodies, with parameters beside a stream, with a {@code Change} (other encodings omit
     * null), {@code Object}, {@code @OtherMembers}, {@code @Separator}, {@code @DeepObject},
     * {@code @Discriminator}, {@code @ReadOnly}, {@code @WriteOnly}, or a sealed interface without
     * a discriminator or with an unknown record. {@code @Remote} services are called only as their
     * OpenAPI documents specify.
     */
    public static boolean isProcedure(Service service, Method method) {
        return !service.settings().remote()
                && !hasFiles(method)
                && !method.returnsRaw()
                && method.consumes() != BodyKind.RAW
                && !hasParametersBesideStream(method)
                && !usesQueryStyle(method)
                && !usesJsonOnlyType(service, method);
    }

    /** Interface and method: {@code Greeter.Hello}. */
    public static String endpoint(Service service, Method method) {
        var given = method.settings().rpcName();
        if (!given.isEmpty()) {
            return given.substring(given.lastIndexOf('.') + 1).replace('/', '.');
        }
        return service.javaName().simpleName() + "." + capitalised(method.name());
    }

    private static boolean hasFiles(Method method) {
        return method.result().type() instanceof Type.Download
                || method.leaves().anyMatch(leaf -> leaf.place() == Place.FILE);
    }

    /** Whether a parameter uses a serialization style that exists only in queries and forms. */
    private static boolean usesQueryStyle(Method method) {
        return method.parameters().stream()
                .map(Parameter::hints)
                .anyMatch(hints -> hints.isFlattened() || !hints.separator().isEmpty());
    }

    private static boolean usesJsonOnlyType(Service service, Method method) {
        var seen = new HashSet<Type>();
        return isJsonOnly(service, method.result(), seen)
                || method.parameters().stream()
                        .anyMatch(parameter -> isJsonOnly(service, parameter.use(), seen));
    }

    private static boolean isJsonOnly(Service service, TypeUse use, Set<Type> seen) {
        return switch (use.type()) {
            case Type.ChangeOf _ -> true;
            case Type.Anything any -> !any.isWellKnown();
            case Type.Reference reference ->
                    seen.add(reference)
                            && isJsonOnly(service, service.declaration(reference), seen);
            default -> use.contained().filter(each -> isJsonOnly(service, each, seen)).isPresent();
        };
    }

    private static boolean isJsonOnly(Service service, Declaration declaration, Set<Type> seen) {
        return switch (declaration) {
            case Declaration.RecordType record ->
                    !record.foreign().discriminators().isEmpty()
                            || record.foreign().differsByDirection()
                            || record.components().stream()
                                    .anyMatch(each ->
                                            each.hints().isFlattened()
                                                    || isJsonOnly(service, each.use(), seen));
            case Declaration.ChoiceType choice ->
                    choice.discriminator().isEmpty()
                            || !choice.unknown().isEmpty()
                            || choice.variants().stream()
                                    .map(each -> TypeUse.of(each.type()))
                                    .anyMatch(each -> isJsonOnly(service, each, seen));
            case Declaration.EnumType _ -> false;
        };
    }

    /**
     * A streaming procedure sends only the stream's elements, so it cannot have other parameters.
     */
    private static boolean hasParametersBesideStream(Method method) {
        return method.takesStream() && method.parameters().size() > 1;
    }

    /** Whether the only parameter is the JSON body. */
    public static boolean hasOnlyBody(Method method) {
        return method.parameters().size() == 1
                && method.parameters().getFirst().place() == Place.BODY;
    }

    /** With a capital first letter. */
    public static String capitalised(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
