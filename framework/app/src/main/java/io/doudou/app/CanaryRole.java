package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.fault.ServiceException;
import io.doudou.http.client.Discovery;
import io.doudou.option.LiveSettings;
import io.doudou.option.Settings;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.canary.Canary;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows {@code GDD_CANARY}: announces this node's part in the rule, and on a canary leaves queues
 * and jobs to the other nodes for as long as there are some. Thread-safe.
 */
final class CanaryRole implements Feature {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    /** The pause between two looks at the other nodes. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The nodes of a service get a new rule at different times; Kubernetes takes over a minute. */
    private static final Duration SPREADING = Duration.ofMinutes(3);

    private final Registration registration;
    private final Subscriptions subscriptions;
    private final ScheduledJobs jobs;
    private final Workers workers = new Workers(Ticker.system());
    private volatile @Nullable Worker worker;

    // Guarded by this.
    private String rule = "";
    private Instant ruleSince = Instant.MIN;
    private List<String> left = List.of();
    private boolean isRetired;

    CanaryRole(Registration registration, Subscriptions subscriptions, ScheduledJobs jobs) {
        this.registration = registration;
        this.subscriptions = subscriptions;
        this.jobs = jobs;
    }

    /**
     * The step that comes before the registration, so that no caller sees a canary without its
     * rule.
     */
    Feature beforeRegistration() {
        return new Feature() {
            @Override
            public void start(ServerPlan plan) {
                announce(checked(plan.settings(), plan));
            }
        };
    }

    /** After the registration, and before subscriptions and jobs begin. */
    @Override
    public void start(ServerPlan plan) {
        watch(plan);
        LiveSettings.of(plan.settings())
                .follow(next -> {
                    var changed = checked(next, plan);
                    return () -> {
                        announce(changed);
                        watch(plan);
                    };
                });
    }

    private String checked(Settings settings, ServerPlan plan) {
        var wanted = settings.get(ApplicationOptions.CANARY).strip();
        var isListedOnly = Discovery.registryName(settings).matches("kubernetes|dns");
        if (!wanted.isEmpty() && (isListedOnly || !registration.hasCallers(plan))) {
            throw new IllegalArgumentException(
                    "GDD_CANARY needs a service, and a registry in which its nodes announce their"
                            + " version, such as gossip; remove it, or set GDD_REGISTRY");
        }
        return wanted;
    }

    private synchronized void announce(String wanted) {
        if (!wanted.equals(rule)) {
            rule = wanted;
            ruleSince = Ticker.system().now();
            var work = work();
            registration.markCanary(version -> Canary.mark(wanted, version, work));
        }
    }

    private List<String> work() {
        return Stream.concat(subscriptions.sharedQueues().stream(), jobs.namesForOneNode().stream())
                .toList();
    }

    /** A program that never has a rule starts no thread. */
    private synchronized void watch(ServerPlan plan) {
        if (rule.isEmpty() && worker == null) {
            return;
        }
        var registry = plan.network().registry();
        if (worker == null) {
            worker =
                    workers.create(
                            "canary",
                            () -> {
                                Ticker.system().sleep(INTERVAL);
                                update(registry);
                            });
            worker.start();
        }
        update(registry);
    }

    private synchronized void update(Registry registry) {
        var own = registration.services();
        var status = worker;
        if (isRetired || own.isEmpty() || status == null) {
            return;
        }
        try {
            var versions =
                    rule.isEmpty() ? List.<Service>of() : registry.lookup(own.getFirst().name());
            var isCanary = Canary.of(own.getFirst().nodes().getFirst()).isPresent();
            var nodes = versions.stream().flatMap(it -> it.nodes().stream()).toList();
            leave(
                    work().stream()
                            .filter(it ->
                                    isCanary
                                            && nodes.stream()
                                                    .anyMatch(node -> Canary.leavesTo(node, it)))
                            .toList());
            problem(versions, nodes).ifPresentOrElse(status::hindered, status::recovered);
        } catch (ServiceException outage) {
            status.hindered(String.valueOf(outage.getMessage()));
        }
    }

    private void leave(List<String> work) {
        subscriptions.leaveToOthers(work::contains);
        jobs.leaveToOthers(work::contains);
        if (!work.equals(left)) {
            left = work;
            LOG.log(
                    Level.INFO,
                    work.isEmpty()
                            ? "this node takes all its events and jobs again"
                            : "this canary leaves to the other nodes: " + String.join(", ", work));
        }
    }

    private Optional<String> problem(List<Service> versions, List<Node> nodes) {
        var present =
                versions.stream()
                        .filter(it -> !it.nodes().isEmpty())
                        .map(Service::version)
                        .distinct()
                        .toList();
        if (present.size() > 1 && !present.contains(Canary.versionIn(rule))) {
            return Optional.of(
                    "GDD_CANARY is \"%s\", but the nodes have the versions %s, which all get calls"
                            .formatted(rule, present));
        }
        var differing =
                versions.stream()
                        .filter(it -> it.version().equals(Canary.versionIn(rule)))
                        .flatMap(it -> it.nodes().stream())
                        .filter(node -> !Canary.follows(node, rule))
                        .findFirst();
        if (differing.isPresent()) {
            return Optional.of(
                    "GDD_CANARY is \"%s\" here, but not on the canary %s, whose own rule decides its calls; give it this rule, or stop it"
                            .formatted(rule, differing.get().address()));
        }
        return nodes.stream().allMatch(Canary::isKnownTo)
                        || ruleSince.plus(SPREADING).isAfter(Ticker.system().now())
                ? Optional.empty()
                : Optional.of(
                        "some nodes of this service lack GDD_CANARY, so a canary may take events"
                                + " and jobs; give all of them the same rule");
    }

    @Override
    public synchronized void retire(ServerPlan plan) {
        isRetired = true;
        workers.close();
    }

    @Override
    public List<WorkerStatus> workerStatuses() {
        return workers.statuses();
    }
}
