package io.doudou.registry.canary;

import io.doudou.registry.Node;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The calls that the nodes of a new version want, as they announce it in their metadata.
 *
 * <p>The other nodes of the service announce their queues and jobs under the same key, as short
 * hashes. A canary leaves them only that work, so a queue that is new in its version is still read.
 *
 * @param share of the calls without the tag, in hundredths of a percent
 * @param tag the value of {@link #HEADER} whose calls they all want; may be empty
 */
public record Canary(int share, String tag) {

    /** The share of all calls. */
    public static final int ALL = 10_000;

    public static final String HEADER = "X-Canary";

    /** The key in the metadata of a node, and of a call whose request had the header. */
    public static final String KEY = "doudou-canary";

    private static final String STABLE = "-";
    private static final Pattern MARK = Pattern.compile("(\\d{1,5}):(.*)");
    private static final Pattern RULE =
            Pattern.compile(
                    "(?i)\\s*(\\S+)(?=\\s+\\S)(?:\\s+(100|\\d{1,2}(?:\\.\\d{1,2})?)%)?(?:\\s+X-Canary:\\s*([\\w.-]{1,64}))?\\s*");

    /** Whether a text is a value of {@code GDD_CANARY}. */
    public static boolean isRule(String text) {
        return text.isBlank() || RULE.matcher(text).matches();
    }

    /** The version that a rule names. */
    public static String versionIn(String rule) {
        return rule.strip().split("\\s", 2)[0];
    }

    /**
     * The metadata of a node that has this rule; empty for a blank one.
     *
     * @param work the names of its queues and jobs
     */
    public static String mark(String rule, String version, List<String> work) {
        var parts = RULE.matcher(rule);
        if (!parts.matches()) {
            return "";
        }
        if (!parts.group(1).equals(version)) {
            return STABLE + work.stream().map(Canary::hash).collect(Collectors.joining(STABLE));
        }
        var percent = new BigDecimal(Objects.requireNonNullElse(parts.group(2), "0"));
        return percent.movePointRight(2).intValue()
                + ":"
                + Objects.requireNonNullElse(parts.group(3), "");
    }

    /** Empty if the node is no canary. */
    public static Optional<Canary> of(Node node) {
        var mark = node.metadata().get(KEY);
        var parts = mark == null ? null : MARK.matcher(mark);
        return parts != null && parts.matches()
                ? Optional.of(new Canary(Integer.parseInt(parts.group(1)), parts.group(2)))
                : Optional.empty();
    }

    /** Whether a node of the rule's version announces this very rule. */
    public static boolean follows(Node node, String rule) {
        return mark(rule, versionIn(rule), List.of()).equals(node.metadata().get(KEY));
    }

    /** Whether a node has a rule, be it a canary or not. */
    public static boolean isKnownTo(Node node) {
        return node.metadata().containsKey(KEY);
    }

    /** Whether a node does this work in place of the canaries. */
    public static boolean leavesTo(Node node, String work) {
        var mark = node.metadata().getOrDefault(KEY, "");
        return mark.startsWith(STABLE) && mark.contains(STABLE + hash(work));
    }

    private static String hash(String work) {
        return "%06x".formatted(Math.floorMod(work.hashCode(), 0xfffffd));
    }
}
