package io.doudou.generator.shape;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives each message and enum of a package a unique name: identical types share one, different
 * types get different ones. Published names do not change. Not thread-safe.
 */
final class PackageNames {

    private final NumberLock shared;

    /** The owner of each assigned name. */
    private final Map<String, String> taken = new HashMap<>();

    /** The assigned name of each owner. */
    private final Map<String, String> names = new HashMap<>();

    PackageNames(List<ProtoInterface> contracts, NumberLock shared) {
        this.shared = shared;
        // Interfaces and messages share one namespace.
        contracts.forEach(each -> taken.put(each.name(), "interface " + each.name()));
        var uses = new ArrayList<Use>();
        for (var contract : contracts) {
            contract.fingerprints()
                    .forEach((name, fingerprint) -> uses.add(new Use(contract, name, fingerprint)));
        }
        uses.stream().sorted(Comparator.comparingInt(this::priority)).forEach(this::name);
    }

    /** A message or an enum as one interface knows it. */
    private record Use(ProtoInterface contract, String name, String fingerprint) {}

    /** The priority for keeping a name: lower if clients may have known it for longer. */
    private int priority(Use use) {
        var lock = use.contract().file();
        if (lock.names().containsKey(use.name())) {
            return 0;
        }
        if (lock.isEmpty()) {
            return 4;
        }
        if (lock.contains(use.name())) {
            return 2;
        }
        return shared.contains(use.name()) ? 1 : 3;
    }

    private void name(Use use) {
        if (names.containsKey(use.fingerprint())) {
            return;
        }
        // A type generated from a .proto file may be nested in another message there.
        var simple = use.name().replace(".", "");
        var own = use.contract().name() + simple;
        var name = use.contract().lock().names().getOrDefault(use.name(), simple);
        for (int i = 1;
                !taken.getOrDefault(name, use.fingerprint()).equals(use.fingerprint());
                i++) {
            name = i == 1 ? own : own + i;
        }
        taken.put(name, use.fingerprint());
        names.put(use.fingerprint(), name);
    }

    /** The new names of those messages and enums of an interface that were renamed. */
    Map<String, String> of(ProtoInterface contract) {
        var different = new TreeMap<>(contract.lock().names());
        contract.fingerprints()
                .forEach((name, fingerprint) -> {
                    different.remove(name);
                    var protoName = names.getOrDefault(fingerprint, name);
                    if (!protoName.equals(name)) {
                        different.put(name, protoName);
                    }
                });
        return different;
    }
}
