package io.doudou.comparison;

import io.doudou.comparison.Break.Direction;
import io.doudou.contract.Use;

import java.util.List;
import java.util.stream.Stream;

/** Says in which order the two sides of a break are deployed. */
record DeploymentOrder(Break broken) {

    List<String> steps() {
        return switch (broken.effect()) {
            case WEAKER_RULE -> List.of("The weaker rule applies as soon as one new node runs.");
            case HIDDEN -> List.of("Move the callers of the gateway off it first.");
            case HASTENED -> List.of("Move all callers off it before that day.");
            case REPEATED -> List.of("Deploy all callers first, then the service.");
            case ABANDONED ->
                    List.of(
                            roles().anyMatch(Use.Role.EVENT::equals)
                                    ? "Stop the publishers, wait until 'doudou events' shows the"
                                            + " queue empty, and deploy; then forget the queue, and"
                                            + " start the publishers."
                                    : "Deploy at a time at which the job is not due.");
            case STRICTER_RULE ->
                    List.of("Give the callers their rights first, then deploy the service.");
            case MISREAD, TOLERATED, DROPPED, ERASED, REPLACED ->
                    roles().map(this::step).distinct().toList();
        };
    }

    private Stream<Use.Role> roles() {
        return broken.uses().stream().map(Use::role).distinct().sorted();
    }

    private String step(Use.Role role) {
        return switch (role) {
            case REQUEST, RESPONSE -> ofCalls();
            case EVENT -> ofEvents();
            case STORED -> ofRows();
        };
    }

    private String ofCalls() {
        boolean isRequest = roles().anyMatch(Use.Role.REQUEST::equals);
        boolean isResponse = roles().anyMatch(Use.Role.RESPONSE::equals);
        if (broken.direction() == Direction.BOTH) {
            return "No order is safe while callers use it: move them off it first, or stop them and"
                    + " deploy both sides together.";
        }
        if (isRequest && isResponse) {
            return "It travels both ways: until the service and all callers are deployed, send only"
                    + " values that both versions read. If there are none, deploy both sides"
                    + " together.";
        }
        return isRequest == (broken.direction() == Direction.OLD_READERS)
                ? "Deploy all nodes of the service first, then its callers."
                : "Deploy all callers first, then the service.";
    }

    private String ofEvents() {
        return switch (broken.direction()) {
            case OLD_READERS -> "Deploy all subscribers first, then the publishers.";
            case NEW_READERS ->
                    "Deploy all publishers first, and the subscribers once no older event, task or"
                            + " dead letter waits.";
            case BOTH ->
                    "If it is still used: stop the publishers, wait until no event, task or dead"
                            + " letter is left, then deploy the subscribers and the publishers.";
        };
    }

    private String ofRows() {
        return switch (broken.direction()) {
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
