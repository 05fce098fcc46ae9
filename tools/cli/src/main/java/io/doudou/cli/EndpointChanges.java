package io.doudou.cli;

import io.doudou.cli.code.Endpoint;
import io.doudou.cli.code.Endpoint.Parameter;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares what a project serves before and after an update, to find the changes that compile but
 * may be wrong: weaker access, and written methods that get other requests or values.
 */
final class EndpointChanges {

    private final List<Endpoint> before;
    private final List<Endpoint> after;
    private final List<String> risks = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    /**
     * Compares the endpoints of the project.
     *
     * @param isWritten whether hand-written code may implement or call an endpoint
     */
    EndpointChanges(List<Endpoint> before, List<Endpoint> after, Predicate<Endpoint> isWritten) {
        this.before = before;
        this.after = after;
        for (var old : before) {
            for (var now : successors(old)) {
                compareAccess(old, now);
                if (now.method().equals(old.method()) && isWritten.test(old)) {
                    compareRequests(old, now);
                }
            }
        }
    }

    /** Those with its address or its method; if it changed both, new ones with its name. */
    private List<Endpoint> successors(Endpoint old) {
        var same =
                after.stream()
                        .filter(it -> isAt(it, old) || it.method().equals(old.method()))
                        .toList();
        return same.isEmpty()
                ? after.stream()
                        .filter(it -> it.name().equals(old.name()))
                        .filter(it -> before.stream().noneMatch(other -> isAt(other, it)))
                        .toList()
                : same;
    }

    private static boolean isAt(Endpoint one, Endpoint other) {
        return one.address().equals(other.address());
    }

    private void compareAccess(Endpoint old, Endpoint now) {
        if (now.access().equals(old.access())) {
            return;
        }
        var change =
                "%s: %s gets %s instead of %s"
                        .formatted(now.route(), now.method(), now.access(), old.access());
        if (!now.method().equals(old.method())) {
            change += " of " + old.method();
        }
        if (now.access().isWeakerThan(old.access())) {
            risks.add(change + "; if that admits too many callers, write the old rule there");
        } else {
            notices.add(change);
        }
    }

    private void compareRequests(Endpoint old, Endpoint now) {
        if (!isAt(old, now)) {
            risks.add(
                    "%s serves %s instead of %s; check the code that you wrote for it"
                            .formatted(now.method(), now.route(), old.route()));
        }
        // Another number of parameters does not compile.
        if (old.parameters().size() == now.parameters().size()
                && !labels(old).equals(labels(now))) {
            risks.add(
                    "%s has (%s) instead of (%s); check the code that you wrote for it"
                            .formatted(now.method(), labels(now), labels(old)));
        }
    }

    private static String labels(Endpoint endpoint) {
        return String.join(", ", endpoint.parameters().stream().map(Parameter::label).toList());
    }

    /**
     * An operation whose path and name both change looks like a removed one and a new one, so any
     * new one may need the rule of a removed one.
     *
     * @param generated the endpoints as they were generated last time
     * @param wanted as they are generated now
     */
    void compareRemoved(List<Endpoint> generated, List<Endpoint> wanted) {
        var added = new ArrayList<>(after);
        before.forEach(old -> added.removeAll(successors(old)));
        for (var old : before) {
            boolean hasOwnRule =
                    generated.stream()
                            .anyMatch(it ->
                                    it.method().equals(old.method())
                                            && !it.access().equals(old.access()));
            boolean isRemoved =
                    wanted.stream()
                            .noneMatch(it -> isAt(it, old) || it.method().equals(old.method()));
            var weaker =
                    added.stream()
                            .filter(it -> it.access().isWeakerThan(old.access()))
                            .map(Endpoint::method)
                            .toList();
            if (hasOwnRule && !weaker.isEmpty() && isRemoved) {
                risks.add(
                        "%s: %s is no longer in the document, and has your %s; if it was renamed to %s, write the rule there"
                                .formatted(
                                        old.route(),
                                        old.method(),
                                        old.access(),
                                        String.join(" or ", weaker)));
            }
        }
    }

    /** The changes that the user must accept. */
    List<String> risks() {
        return List.copyOf(risks);
    }

    /** The access rules that become stricter. */
    List<String> notices() {
        return List.copyOf(notices);
    }

    /**
     * Describes, by address, the changed access rules of the document that edits keep out of the
     * project. A rule that the user relaxed while the document kept it is not among them.
     *
     * @param old the endpoints as they were generated last time
     * @param wanted as they are generated now
     * @param pending the addresses that the last update found
     */
    Map<String, String> unenforced(
            List<Endpoint> old, List<Endpoint> wanted, List<String> pending) {
        var found = new LinkedHashMap<String, String>();
        for (var each : wanted) {
            if (pending.contains(each.address())
                    || old.stream()
                            .noneMatch(it -> isAt(it, each) && it.access().equals(each.access()))) {
                after.stream()
                        .filter(it -> isAt(it, each) || it.method().equals(each.method()))
                        .filter(it -> it.access().isWeakerThan(each.access()))
                        .forEach(it -> found.put(each.address(), unenforced(it, each)));
            }
        }
        return found;
    }

    private static String unenforced(Endpoint actual, Endpoint wanted) {
        return "%s: the document asks for %s, but %s has %s"
                .formatted(wanted.route(), wanted.access(), actual.method(), actual.access());
    }
}
