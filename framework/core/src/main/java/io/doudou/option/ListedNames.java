package io.doudou.option;

import io.doudou.api.Internal;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns about a name in a setting that looks misspelt. That a name is unused says nothing, because
 * a program may use it later; so the sign is the use of a similar one that is not listed.
 * Thread-safe.
 */
@Internal
public final class ListedNames {

    private static final Logger LOG = System.getLogger(ListedNames.class.getName());

    private final String key;
    private final Set<String> listed;
    private final Set<String> unused = ConcurrentHashMap.newKeySet();

    /** Watches the names that the value of {@code option} lists. */
    public ListedNames(Option<?> option, Set<String> names) {
        this.key = option.key();
        this.listed = Set.copyOf(names);
        unused.addAll(names);
    }

    /** Notes that the program uses a name. Each listed name causes at most one warning. */
    public void use(String name) {
        if (listed.contains(name)) {
            unused.remove(name);
            return;
        }
        for (var each : listed) {
            if (unused.contains(each)
                    && NearestName.isSlip(
                            each.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT))
                    && unused.remove(each)) {
                LOG.log(
                        Level.WARNING,
                        "%s lists \"%s\", but the program uses \"%s\", to which it does not apply; check the spelling"
                                .formatted(key, each, name));
            }
        }
    }
}
