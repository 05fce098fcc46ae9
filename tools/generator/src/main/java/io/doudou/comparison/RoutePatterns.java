package io.doudou.comparison;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Compares the routes of methods. */
final class RoutePatterns {

    private static final Pattern VARIABLE = Pattern.compile("\\{[^{}]*}");

    private RoutePatterns() {}

    /** The route without the names of its variables, which HTTP does not send. */
    static String of(Block method) {
        return VARIABLE.matcher(method.get(Attribute.ROUTE)).replaceAll("{}");
    }

    /** Whether a variable that both methods have is at another place in the path. */
    static boolean movesVariable(Block before, Block after) {
        var old = variables(before);
        var now = variables(after);
        return old.stream()
                .anyMatch(each -> now.contains(each) && now.indexOf(each) != old.indexOf(each));
    }

    private static List<String> variables(Block method) {
        return VARIABLE.matcher(method.get(Attribute.ROUTE))
                .results()
                .map(each -> each.group())
                .toList();
    }

    /** Whether a variable of the old route matches fixed text of the new one. */
    static boolean captures(Block old, Block added) {
        if (!old.get(Attribute.ROUTE).contains("{")
                || !old.get(Attribute.VERSION).equals(added.get(Attribute.VERSION))) {
            return false;
        }
        var pattern = of(old).split("/", -1);
        var path = of(added).split("/", -1);
        return pattern.length == path.length
                && IntStream.range(0, path.length)
                        .allMatch(i -> matches(pattern[i], path[i]) || matches(path[i], pattern[i]))
                && IntStream.range(0, path.length).anyMatch(i -> !matches(path[i], pattern[i]));
    }

    private static boolean matches(String pattern, String segment) {
        int variable = pattern.indexOf("{}");
        return variable < 0
                ? pattern.equals(segment)
                : segment.startsWith(pattern.substring(0, variable))
                        && segment.endsWith(pattern.substring(pattern.lastIndexOf('}') + 1));
    }
}
