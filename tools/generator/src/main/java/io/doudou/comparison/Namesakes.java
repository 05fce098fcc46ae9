package io.doudou.comparison;

import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;

/**
 * Gives the breaks of two services different names, if each has a method or a type of one name. A
 * waiver then names only one of them.
 */
record Namesakes(Contract contract) {

    /** The break, with the interface before its name if that is ambiguous. */
    Break distinguish(Match match, Break found) {
        return match.hasRules() && hasNamesake(match.newSection, match.after)
                ? found.named(match.newSection.simpleName() + "." + found.name())
                : found;
    }

    private boolean hasNamesake(Section own, Block block) {
        return own.kind() == Section.Kind.SERVICE
                && contract.sections().stream()
                        .filter(each -> each.kind() == Section.Kind.SERVICE)
                        .filter(each -> !each.javaName().equals(own.javaName()))
                        .flatMap(each -> each.blocks().stream())
                        .anyMatch(other -> areNamesakes(block, other));
    }

    /** Types with the same members are taken for one that the services share. */
    private static boolean areNamesakes(Block one, Block other) {
        return one.name().equals(other.name())
                && !(one.isType() && one.present().keySet().equals(other.present().keySet()));
    }
}
