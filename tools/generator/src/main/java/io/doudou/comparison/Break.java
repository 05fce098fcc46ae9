package io.doudou.comparison;

import io.doudou.contract.Use;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change after which a reader of one version does not understand a writer of the other, or a
 * method has another rule.
 *
 * @param name by which it is accepted: {@code Order.cents}
 * @param change follows the name: {@code was renamed to amount}
 * @param remedy how to avoid it, as a sentence without its period; empty if there is no way
 * @param isAnnounced whether the earlier version foretold it, with {@code @Deprecated} or {@code
 *     Sunset}
 * @param location in the later contract
 */
public record Break(
        String name,
        String change,
        String remedy,
        Direction direction,
        Effect effect,
        boolean isAnnounced,
        List<Use> uses,
        Location location) {

    static final String REMOVED = "was removed or renamed";
    static final String RENAMED = "was renamed to %s";
    static final String REPLACED = "was removed, and %s is new";

    /** Which version fails to read what the other one writes. */
    public enum Direction {
        NEW_READERS,
        OLD_READERS,
        BOTH
    }

    /** What happens to those readers. */
    public enum Effect {
        /** They refuse or misread the value. */
        MISREAD,
        /** They understand the message, but get less from it than they did. */
        TOLERATED,
        /** An optional value is gone: a service ignores it, and other readers find it absent. */
        DROPPED,
        /** They write a record back without the value. */
        ERASED,
        /** Likewise, through another record than they read. Format 1 only warns of it. */
        REPLACED,
        /** Clients repeat a call that the service does not recognize. */
        REPEATED,
        /** A broker or a database keeps something under a name that the program has given up. */
        ABANDONED,
        /** The gateway no longer routes a method. */
        HIDDEN,
        /** A method ends earlier than its callers were told. */
        HASTENED,
        /** A method admits more callers. */
        WEAKER_RULE,
        /** A method admits fewer callers. */
        STRICTER_RULE;

        /** Whether it comes from the form of a value, and not from a rule or a name. */
        public boolean isOfValue() {
            return compareTo(REPLACED) <= 0;
        }
    }

    /** What the change means for a release. */
    public enum Result {
        HARMLESS,
        /** Nothing that exists is harmed, if the deployments are in the right order. */
        NEEDS_ORDER,
        HARMFUL
    }

    public Break {
        uses = List.copyOf(uses);
    }

    /** A change that is misread, and was not announced. */
    Break(
            String name,
            String change,
            String remedy,
            Direction direction,
            List<Use> uses,
            Location location) {
        this(name, change, remedy, direction, Effect.MISREAD, false, uses, location);
    }

    Break with(Effect other) {
        return new Break(name, change, remedy, direction, other, isAnnounced, uses, location);
    }

    Break with(List<Use> others) {
        return new Break(name, change, remedy, direction, effect, isAnnounced, others, location);
    }

    Break named(String other) {
        return new Break(other, change, remedy, direction, effect, isAnnounced, uses, location);
    }

    Break announced(boolean isSo) {
        return new Break(name, change, remedy, direction, effect, isSo, uses, location);
    }

    /** The same change as it was found in two sections. */
    Break and(Break other) {
        return new Break(
                name,
                change,
                remedy,
                direction == other.direction ? direction : Direction.BOTH,
                effect == other.effect ? effect : Effect.MISREAD,
                isAnnounced && other.isAnnounced,
                Stream.concat(uses.stream(), other.uses.stream()).distinct().toList(),
                location);
    }

    /** Whether a method, topic or table is gone. */
    public boolean isRemoval() {
        return change.equals(REMOVED);
    }

    public Result result() {
        if (isAnnounced) {
            return Result.HARMLESS;
        }
        return effect != Effect.STRICTER_RULE && uses.stream().anyMatch(this::concernsOld)
                ? Result.HARMFUL
                : Result.NEEDS_ORDER;
    }

    /** Whether it concerns a program that stays on the earlier contract, or data that it wrote. */
    public boolean concernsOld(Use use) {
        return switch (use.role()) {
            case REQUEST -> concerns(Direction.NEW_READERS);
            case RESPONSE -> concerns(Direction.OLD_READERS);
            case EVENT, STORED -> true;
        };
    }

    /** Whether it concerns the readers of one version. */
    public boolean concerns(Direction readers) {
        return direction == readers || direction == Direction.BOTH;
    }

    /** Whether the readers that it concerns fail in this use, or lose a value that was sent. */
    public boolean fails(Use use) {
        return switch (effect) {
            case MISREAD, ERASED, REPLACED, REPEATED, ABANDONED -> true;
            case DROPPED -> use.role() == Use.Role.REQUEST;
            case TOLERATED, HIDDEN, HASTENED, WEAKER_RULE, STRICTER_RULE -> false;
        };
    }

    /** Whether a program or data of the earlier contract fails in any use. */
    public boolean failsOld() {
        return uses.stream().anyMatch(use -> concernsOld(use) && fails(use));
    }

    /** The name and the change, as the file lists it. */
    public String summary() {
        return name + " " + change;
    }

    /** Whether a file lists it. Files of 0.4.0 and earlier call each replacement a rename. */
    public boolean isAmong(List<String> summaries) {
        var asRename = summary().replaceFirst(REPLACED.formatted("(.+)"), RENAMED.formatted("$1"));
        return summaries.contains(summary()) || summaries.contains(asRename);
    }

    /** The change, the harm and the remedy. */
    public String message() {
        return summary() + harm() + "." + (remedy.isEmpty() ? "" : " " + remedy + ".");
    }

    private String harm() {
        if (!effect.isOfValue()) {
            return "";
        }
        var victims =
                uses.stream()
                        .filter(this::concernsOld)
                        .map(Use::role)
                        .sorted()
                        .map(this::victims)
                        .distinct()
                        .collect(Collectors.joining(" and "));
        return switch (direction) {
            case NEW_READERS -> "; the new version cannot read all that comes from " + victims;
            case OLD_READERS -> "; " + victims + " do not expect that";
            case BOTH -> "; " + victims + " still use the old form";
        };
    }

    private String victims(Use.Role role) {
        boolean areReaders = direction == Direction.OLD_READERS;
        return switch (role) {
            case REQUEST, RESPONSE -> "running callers";
            case EVENT -> areReaders ? "running subscribers" : "waiting events";
            case STORED -> areReaders ? "old nodes" : "stored rows";
        };
    }

    /** The message, followed by the command that accepts the break. */
    public String refusal() {
        return message()
                + " To change it all the same, run: doudou svc contract --accept "
                + asArgument(name);
    }

    /** A name as one word of a shell command. */
    public static String asArgument(String name) {
        return name.matches("[\\p{L}\\p{N}_./:-]+") ? name : "'" + name.replace("'", "'\\''") + "'";
    }

    /** How to deploy it: one instruction each for calls, events and tables, if it touches them. */
    public List<String> order() {
        return new DeploymentOrder(this).steps();
    }
}
