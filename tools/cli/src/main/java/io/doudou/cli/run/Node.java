package io.doudou.cli.run;

import io.doudou.cli.live.LiveCommand;

import java.util.Optional;

/** One node of a service, and what it is doing. Guarded by the {@link Nodes} that it belongs to. */
final class Node {

    static final String DOWN = "is down; the log above says why";

    enum State {
        /** Its service has never compiled. */
        UNBUILT,
        /** Its process runs, and it gets the newest code when it is its turn. */
        WAITING,
        /** Its code has stopped, and gets no successor before its database is prepared. */
        PAUSED,
        STARTING,
        READY,
        /** Its main method has returned without starting an application. */
        FINISHED,
        /** Its start has failed, or its process has ended. */
        DOWN
    }

    final String name;
    LocalService service;
    State state = State.UNBUILT;
    String address = "";
    Optional<ServiceProcess> process = Optional.empty();

    /** The node's number in its process. */
    int number;

    /** Whether its requests wait for newer code. */
    boolean isHeld;

    Node(String name, LocalService service) {
        this.name = name;
        this.service = service;
    }

    void send(LiveCommand command) {
        if (!(command instanceof LiveCommand.Problem)) {
            isHeld = command instanceof LiveCommand.Hold || command instanceof LiveCommand.Pause;
        }
        process.ifPresent(it -> it.send(number, command));
    }

    boolean isIn(ServiceProcess other) {
        return process.equals(Optional.of(other));
    }

    boolean isSettled() {
        return state != State.WAITING && state != State.PAUSED && state != State.STARTING;
    }

    /** Its address, or why it has none. */
    String status() {
        return switch (state) {
            case UNBUILT -> "does not compile";
            case WAITING, PAUSED, STARTING -> "starting";
            case READY -> address;
            case FINISHED -> "has finished";
            case DOWN -> DOWN;
        };
    }
}
