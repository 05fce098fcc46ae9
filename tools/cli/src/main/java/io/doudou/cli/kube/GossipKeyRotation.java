package io.doudou.cli.kube;

import io.doudou.cli.project.Failure;
import io.doudou.gossip.Keys;

import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses a change of {@code GDD_MEM_KEY} after which old and new nodes could not read each other.
 */
final class GossipKeyRotation {

    private static final List<String> STEPS =
            List.of(
                    "  Change it in three steps, and deploy every service of the cluster at each:"
                            + " OLD,NEW then NEW,OLD then NEW");

    private GossipKeyRotation() {}

    /**
     * @param secret the Secret in the cluster, with the present keys
     * @param list the keys that replace them
     */
    static void check(KubeObject secret, String list, Kubectl kubectl) {
        if (!isValid(list)) {
            throw new Failure(
                    "GDD_MEM_KEY must be a list of keys of 16, 24 or 32 bytes, in Base64 or hex;"
                            + " openssl rand -hex 32 makes one");
        }
        var present = secret.secretValue(PodSettings.GOSSIP_KEY);
        var readers =
                kubectl.workloads().stream()
                        .filter(it -> secret.isIn(SettingsStamp.sources(List.of(it))))
                        .toList();
        if (readers.isEmpty() || !isValid(present)) {
            return;
        }
        if (!keys(list).contains(keys(present).getFirst())
                || !keys(present).contains(keys(list).getFirst())) {
            throw new Failure(
                    "nodes with the new GDD_MEM_KEY could not gossip with the running ones", STEPS);
        }
        var behind =
                readers.stream()
                        .filter(it ->
                                !SettingsStamp.isCurrent(it, secret)
                                        || !new Workload(it.json()).isComplete())
                        .map(KubeObject::name)
                        .toList();
        if (!behind.isEmpty()) {
            throw new Failure(
                    "nodes of %s may not have the present keys of the %s yet; run doudou svc deploy for each first"
                            .formatted(String.join(", ", behind), secret),
                    STEPS);
        }
    }

    private static boolean isValid(String list) {
        try {
            return !Keys.ring(list).keys().isEmpty();
        } catch (IllegalArgumentException wrong) {
            return false;
        }
    }

    private static List<String> keys(String list) {
        return Stream.of(list.split(",")).map(String::strip).filter(it -> !it.isEmpty()).toList();
    }
}
