package io.doudou.cli.run;

import io.doudou.cli.live.LiveCommand;
import io.doudou.cli.live.NodesMain;
import io.doudou.cli.live.ProcessExit;
import io.doudou.cli.run.Node.State;
import io.doudou.cli.watch.Pauses;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The nodes of all services, and their processes. The nodes of one service load new code one after
 * the other, so that only one at a time updates the tables. One thread changes the nodes; the
 * processes report on others.
 */
final class Nodes implements AutoCloseable {

    private final Launcher launcher;
    private final MergedLog log;
    private final Duration startTimeout;
    private final Consumer<Map<String, String>> onSettled;

    // Guarded by this object.
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<String, LiveCommand.Load> code = new HashMap<>();
    private final Map<String, Started> processes = new HashMap<>();
    private boolean isOpen;

    /** While set, no node begins to load, because its code is about to change. */
    private boolean isUpdating;

    private boolean closed;

    private record Started(Launcher.Layout layout, ServiceProcess process) {}

    /**
     * @param startTimeout how long newer code waits for a start before the process is replaced
     * @param onSettled gets the status of each node, whenever none is starting
     */
    Nodes(
            Launcher launcher,
            MergedLog log,
            Duration startTimeout,
            Consumer<Map<String, String>> onSettled) {
        this.launcher = launcher;
        this.log = log;
        this.startTimeout = startTimeout;
        this.onSettled = onSettled;
    }

    /** Lets nodes load their code from now on. Until then only their processes start. */
    synchronized void open() {
        isOpen = true;
        advance();
    }

    synchronized boolean isOpen() {
        return isOpen;
    }

    /** Makes the requests to these services wait for {@link #update} or {@link #release}. */
    synchronized void hold(List<LocalService> services) {
        services.forEach(service -> sendToReady(service, new LiveCommand.Hold()));
    }

    /** Lets the running code serve the waiting requests, unless newer code is on its way. */
    synchronized void release(List<LocalService> services) {
        services.forEach(service -> sendToReady(service, new LiveCommand.Release()));
    }

    /** Shows errors on the management pages of a service; returns whether a node of it serves. */
    synchronized boolean showErrors(LocalService service, List<String> errors) {
        sendToReady(service, new LiveCommand.Problem(String.join("\n", errors)));
        return nodesOf(service).stream().anyMatch(node -> node.state == State.READY);
    }

    private void sendToReady(LocalService service, LiveCommand command) {
        nodesOf(service).stream()
                .filter(node -> node.state == State.READY)
                .forEach(node -> node.send(command));
    }

    private List<Node> nodesOf(LocalService service) {
        return nodes.values().stream()
                .filter(it -> it.service.name().equals(service.name()))
                .toList();
    }

    /**
     * Starts, replaces and stops processes as the layouts say, gives new code to the nodes, and
     * tries those again that are down.
     *
     * @param built the code of the services that were just built, by their names
     * @param forced the names of services that reload even if their code is the same
     */
    void update(
            List<LocalService> services,
            List<Launcher.Layout> layouts,
            Map<String, LiveCommand.Load> built,
            Set<String> forced) {
        var reloading = reloading(built, forced);
        awaitStarts(reloading);
        stop(outdated(layouts, reloading));
        synchronized (this) {
            isUpdating = false;
            declare(services);
            for (var node : nodes.values()) {
                if (node.process.isPresent()
                        && (reloading.contains(node.service.name())
                                || node.state == State.DOWN
                                || node.state == State.PAUSED)) {
                    if (node.state == State.READY && !node.isHeld) {
                        node.send(new LiveCommand.Hold()); // It was starting at the save.
                    }
                    node.state = State.WAITING;
                }
            }
            layouts.forEach(this::startIfNeeded);
            advance();
        }
    }

    /**
     * Stops the code of a service, whose requests wait for the next {@link #update}. Its processes
     * end only if they cannot stop that code.
     */
    void pause(LocalService service) {
        awaitStarts(Set.of(service.name()));
        for (var node : running(service)) {
            if (!markPaused(node) || !Pauses.await(it -> send(node, it), () -> isPaused(node))) {
                endProcesses(service);
                return;
            }
        }
    }

    private synchronized List<Node> running(LocalService service) {
        return nodesOf(service).stream().filter(it -> it.process.isPresent()).toList();
    }

    /** Nothing stops a start that hangs. */
    private synchronized boolean markPaused(Node node) {
        if (node.state == State.STARTING || node.process.isEmpty()) {
            return false;
        }
        node.state = State.PAUSED;
        return true;
    }

    private synchronized void send(Node node, LiveCommand command) {
        node.send(command);
    }

    private synchronized boolean isPaused(Node node) {
        return node.state == State.PAUSED;
    }

    /** Ends the processes of a service, until the next {@link #update}. */
    void suspend(LocalService service) {
        awaitStarts(Set.of(service.name()));
        endProcesses(service);
    }

    private void endProcesses(LocalService service) {
        List<ServiceProcess> running;
        synchronized (this) {
            running =
                    nodesOf(service).stream()
                            .flatMap(it -> it.process.stream())
                            .distinct()
                            .toList();
            running.forEach(it -> forget(it, State.WAITING));
        }
        stop(running);
    }

    /** Takes the new code, and returns the names of the services that are to reload. */
    private synchronized Set<String> reloading(
            Map<String, LiveCommand.Load> built, Set<String> forced) {
        isUpdating = true;
        var names = new HashSet<>(forced);
        built.forEach((name, load) -> {
            if (!load.equals(code.put(name, load))) {
                names.add(name);
            }
        });
        return names;
    }

    /** Lets the code of the last save finish its start, so that its process can be kept. */
    private synchronized void awaitStarts(Set<String> reloading) {
        long end = System.nanoTime() + startTimeout.toNanos();
        try {
            while (!starting(reloading).isEmpty() && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private List<Node> starting(Set<String> services) {
        return nodes.values().stream()
                .filter(node -> node.state == State.STARTING)
                .filter(node -> services.contains(node.service.name()))
                .toList();
    }

    /**
     * Forgets the processes whose libraries, settings or nodes have changed, and returns them. That
     * includes one in which outdated code is still starting: nothing else stops that code from
     * taking over the port later.
     */
    private synchronized List<ServiceProcess> outdated(
            List<Launcher.Layout> layouts, Set<String> reloading) {
        var starting = starting(reloading);
        var outdated = new ArrayList<ServiceProcess>();
        for (var started : List.copyOf(processes.values())) {
            if (!layouts.contains(started.layout())
                    || starting.stream().anyMatch(node -> node.isIn(started.process()))) {
                forget(started.process(), State.WAITING);
                outdated.add(started.process());
            }
        }
        return outdated;
    }

    private void forget(ServiceProcess process, State state) {
        processes.values().removeIf(started -> started.process().equals(process));
        for (var node : nodes.values()) {
            if (node.isIn(process)) {
                node.process = Optional.empty();
                node.state = code.containsKey(node.service.name()) ? state : State.UNBUILT;
            }
        }
    }

    private static void stop(List<ServiceProcess> stopping) {
        var deadline = System.nanoTime() + NodesMain.STOP_TIMEOUT.plusSeconds(5).toNanos();
        stopping.forEach(ServiceProcess::stop);
        stopping.forEach(process -> process.awaitEnd(deadline));
    }

    private void declare(List<LocalService> services) {
        var before = new HashMap<>(nodes);
        nodes.clear();
        for (var service : services) {
            for (var name : service.nodeNames()) {
                var node = before.getOrDefault(name, new Node(name, service));
                node.service = service;
                nodes.put(name, node);
            }
        }
        code.keySet().retainAll(services.stream().map(LocalService::name).toList());
    }

    private void startIfNeeded(Launcher.Layout layout) {
        var members =
                nodes.values().stream().filter(it -> layout.nodes().containsKey(it.name)).toList();
        if (processes.containsKey(layout.name())
                || members.stream().noneMatch(node -> code.containsKey(node.service.name()))) {
            return;
        }
        var process = launcher.start(layout, new Reports(layout.name()));
        processes.put(layout.name(), new Started(layout, process));
        for (var node : members) {
            node.process = Optional.of(process);
            node.number = layout.numberOf(node.name);
            node.state = code.containsKey(node.service.name()) ? State.WAITING : State.UNBUILT;
        }
    }

    /** Loads the code of each waiting node whose turn it is, and reports when none is left. */
    private synchronized void advance() {
        notifyAll();
        if (!isOpen || isUpdating || closed) {
            return;
        }
        for (var node : nodes.values()) {
            var load = code.get(node.service.name());
            if (node.state == State.WAITING
                    && load != null
                    && node.process.isPresent()
                    && nodesOf(node.service).stream().noneMatch(it -> it.state == State.STARTING)) {
                node.state = State.STARTING;
                node.send(load);
            }
        }
        if (nodes.values().stream().allMatch(Node::isSettled)) {
            var statuses = new LinkedHashMap<String, String>();
            nodes.forEach((name, node) -> statuses.put(name, node.status()));
            onSettled.accept(statuses);
        }
    }

    private synchronized void reported(ServiceProcess process, int number, List<String> words) {
        for (var node : nodes.values()) {
            if (node.isIn(process)
                    && node.number == number
                    && node.state != State.WAITING
                    && node.state != State.PAUSED) {
                switch (words.getFirst()) {
                    case NodesMain.READY -> {
                        node.state = State.READY;
                        node.address = words.size() > 1 ? words.get(1) : "runs without a port";
                    }
                    case NodesMain.FAILED -> {
                        node.state = State.DOWN;
                        log.print(node.name, "doudou: it failed; the next save starts it again");
                    }
                    default -> node.state = node.state == State.READY ? node.state : State.FINISHED;
                }
            }
        }
        advance();
    }

    private synchronized void ended(String name, ServiceProcess process, int status) {
        if (closed || nodes.values().stream().noneMatch(node -> node.isIn(process))) {
            return;
        }
        var started = processes.get(name);
        if (status == ProcessExit.RESTART && started != null) {
            restart(started);
            return;
        }
        forget(process, State.DOWN);
        // Ctrl-C reaches the processes at the same time as the command, and they end with 0.
        if (status == 0) {
            log.print(name, "doudou: the process has stopped");
        } else {
            log.print(
                    name,
                    "doudou: the process ended with status %s; the next save starts it again"
                            .formatted(status));
        }
        advance();
    }

    private void restart(Started started) {
        forget(started.process(), State.WAITING);
        if (!isUpdating) { // An update starts the process itself, with the newest layout.
            startIfNeeded(started.layout());
        }
        advance();
    }

    /** Stops all nodes gracefully, at the same time. */
    @Override
    public void close() {
        List<ServiceProcess> running;
        synchronized (this) {
            closed = true;
            running = outdated(List.of(), Set.of());
        }
        stop(running);
    }

    private final class Reports implements ServiceProcess.Listener {

        private final String name;

        Reports(String name) {
            this.name = name;
        }

        @Override
        public void line(String text) {
            log.print(name, text);
        }

        @Override
        public void report(ServiceProcess process, int node, List<String> words) {
            reported(process, node, words);
        }

        @Override
        public void exited(ServiceProcess process, int status) {
            ended(name, process, status);
        }
    }
}
