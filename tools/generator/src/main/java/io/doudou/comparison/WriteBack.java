package io.doudou.comparison;

import io.doudou.contract.Attribute;
import io.doudou.contract.Member;
import io.doudou.contract.Use;
import io.doudou.contract.Use.Role;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the method through which an old caller overwrites a value that it does not know.
 *
 * <p>A contract does not say what a method does with its body, so this goes by conventions. A
 * {@code PUT} replaces. Another method replaces if it takes a record that the service returns,
 * unless it creates; or if it is named like an update, and a result has a value of that name.
 */
record WriteBack(Match type, Matching all) {

    private static final Pattern CREATES =
            Pattern.compile("(post)?(?i:create|add|insert|register)(\\P{Ll}.*)?");
    private static final Pattern UPDATES =
            Pattern.compile("(post)?(?i:update|save|edit|set|replace|change|modify)(\\P{Ll}.*)?");

    /** A method that takes the type, which another one returns. */
    Optional<Use> ofSameType() {
        var uses = all.usesInService(type);
        return uses.stream()
                .filter(use -> use.role() == Role.REQUEST && mayReplace(use))
                .filter(write -> uses.stream().anyMatch(read -> isReadFor(read, write)))
                .findFirst();
    }

    private static boolean isReadFor(Use read, Use write) {
        return read.role() == Role.RESPONSE && !read.operation().equals(write.operation());
    }

    /** A method that takes the type in place of what callers have read as another one. */
    Optional<Use> ofOtherType(Member added) {
        return type.uses(added).stream()
                .filter(use -> use.role() == Role.REQUEST && mayReplace(use))
                .filter(use -> hasVerb(use, "PUT") || (isUpdate(use) && isReturned(added)))
                .findFirst();
    }

    private boolean isUpdate(Use use) {
        return hasVerb(use, "PATCH") || UPDATES.matcher(use.operation()).matches();
    }

    private boolean isReturned(Member added) {
        return all.matches().stream()
                .filter(each -> each.newSection.name().equals(type.newSection.name()))
                .filter(each -> each.after.present().containsKey(added.key()))
                .flatMap(each -> each.uses().stream())
                .anyMatch(use -> use.role() == Role.RESPONSE);
    }

    private boolean mayReplace(Use use) {
        return hasVerb(use, "PUT")
                || hasVerb(use, "PATCH")
                || (hasVerb(use, "POST") && !creates(use));
    }

    private boolean creates(Use use) {
        var method = all.earlier(use);
        return method.get(Attribute.STATUS).equals("201")
                || CREATES.matcher(use.operation()).matches()
                || (isCollection(use) && !namesItem(use));
    }

    /** Whether the service has {@code /orders/{id}} below the method's {@code /orders}. */
    private boolean isCollection(Use use) {
        var item = RoutePatterns.of(all.earlier(use)).substring("POST".length()) + "/{}";
        return type.oldSection.operations().stream()
                .anyMatch(each -> RoutePatterns.of(each).endsWith(item));
    }

    /** A {@code POST} with an id in its body may update that item. */
    private boolean namesItem(Use use) {
        return all.earlier(use).present().values().stream()
                .filter(Member::isBody)
                .flatMap(body -> type.oldSection.typeOf(body).stream())
                .flatMap(record -> record.present().values().stream())
                .anyMatch(each -> each.name().equalsIgnoreCase("id") && !each.isReadOnly());
    }

    private boolean hasVerb(Use use, String verb) {
        return all.earlier(use).get(Attribute.ROUTE).startsWith(verb + " ");
    }
}
