package io.doudou.contract;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change after which two versions do not understand each other.
 *
 * @param name by which it is accepted: {@code Order.cents}
 * @param change follows the name: {@code was renamed to amount}
 * @param remedy how to avoid it, as a sentence without its period; empty if there is no way
 * @param location in the later contract
 */
public record Break(
        String name,
        String change,
        String remedy,
        Direction direction,
        List<Use> uses,
        Location location) {

    /** Which version fails to read what the other one writes. */
    public enum Direction {
        NEW_READERS,
        OLD_READERS,
        BOTH
    }

    public Break {
        uses = List.copyOf(uses);
    }

    /** Whether a program that stays on the earlier contract, or data that it wrote, is harmed. */
    public boolean harmsOld(Use use) {
        return switch (use.role()) {
            case REQUEST -> direction != Direction.OLD_READERS;
            case RESPONSE -> direction != Direction.NEW_READERS;
            case EVENT, STORED -> true;
        };
    }

    /** The change, the harm and the remedy. */
    public String message() {
        var victims = roles().map(this::victims).distinct().collect(Collectors.joining(" and "));
        var harm =
                switch (direction) {
                    case NEW_READERS ->
                            "the new version cannot read all that comes from " + victims;
                    case OLD_READERS -> victims + " do not expect that";
                    case BOTH -> victims + " still use the old form";
                };
        return name
                + " "
                + change
                + "; "
                + harm
                + "."
                + (remedy.isEmpty() ? "" : " " + remedy + ".");
    }

    /** The message, followed by the command that accepts the break. */
    public String refusal() {
        boolean isPlain = name.matches("[\\p{L}\\p{N}_./:-]+");
        return message()
                + " To change it all the same, run: doudou svc contract --accept "
                + (isPlain ? name : "'" + name.replace("'", "'\\''") + "'");
    }

    private Stream<Use.Role> roles() {
        return uses.stream().map(Use::role).distinct().sorted();
    }

    private String victims(Use.Role role) {
        boolean areReaders = direction == Direction.OLD_READERS;
        return switch (role) {
            case REQUEST -> areReaders ? "old nodes" : "running callers";
            case RESPONSE -> direction == Direction.NEW_READERS ? "old nodes" : "running callers";
            case EVENT -> areReaders ? "running subscribers" : "waiting events";
            case STORED -> areReaders ? "old nodes" : "stored rows";
        };
    }

    /** How to deploy it: one instruction each for calls, events and tables, if it touches them. */
    public List<String> order() {
        return roles().map(
                        role ->
                                switch (role) {
                                    case REQUEST, RESPONSE -> orderOfCalls();
                                    case EVENT -> orderOfEvents();
                                    case STORED -> orderOfRows();
                                })
                .distinct()
                .toList();
    }

    private String orderOfCalls() {
        boolean isRequest = roles().anyMatch(Use.Role.REQUEST::equals);
        boolean isResponse = roles().anyMatch(Use.Role.RESPONSE::equals);
        if (direction == Direction.BOTH) {
            return "No order is safe while callers use it: move them off it first, or stop them and"
                    + " deploy both sides together.";
        }
        if (isRequest && isResponse) {
            return "It travels both ways: until the service and all callers are deployed, send only"
                    + " values that both versions read. If there are none, deploy both sides"
                    + " together.";
        }
        return isRequest == (direction == Direction.OLD_READERS)
                ? "Deploy all nodes of the service first, then its callers."
                : "Deploy all callers first, then the service.";
    }

    private String orderOfEvents() {
        return switch (direction) {
            case OLD_READERS -> "Deploy all subscribers first, then the publishers.";
            case NEW_READERS ->
                    "Deploy all publishers first, and the subscribers once no older event, task or"
                            + " dead letter waits.";
            case BOTH ->
                    "If it is still used: stop the publishers, wait until no event, task or dead"
                            + " letter is left, then deploy the subscribers and the publishers.";
        };
    }

    private String orderOfRows() {
        return switch (direction) {
            case OLD_READERS ->
                    "Migrate the table and replace all nodes before a row gets the new form; after"
                            + " that, a rollback cannot read the row.";
            case NEW_READERS ->
                    "Convert the stored rows, and keep old nodes from writing others, before the"
                            + " first new node starts.";
            case BOTH ->
                    "If it is still used: stop the old nodes, migrate the stored rows, then start"
                            + " the new nodes; a rollback needs the opposite migration.";
        };
    }
}
