package io.doudou.registry;

import io.doudou.api.Internal;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Decides whether a node that wants no calls is marked as down in a registry that has a health
 * status of its own. The mark hides the node from all programs that share the registry, but also
 * from earlier releases, which would call it when no other is left. Thread-safe.
 */
@Internal
public final class DrainMark {

    private static final Logger LOG = System.getLogger(DrainMark.class.getName());

    private final boolean isWritten;
    private final String otherCallers;
    private final WarnOnce warning = new WarnOnce();

    /**
     * Reads the project's defaults.
     *
     * @param otherCallers the programs that go on calling a node without the mark, for the warning
     */
    public DrainMark(Settings settings, String otherCallers) {
        this.isWritten = StricterRule.DRAINED_FOR_ALL_CALLERS.binds(settings);
        this.otherCallers = otherCallers;
    }

    /** Whether this node gets the mark; warns once if the project's defaults withhold it. */
    public boolean appliesTo(Node node) {
        if (!node.isServing() && !isWritten && warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "{0} still call this node while it is drained or not ready; with {1} 0.4.0 they"
                            + " do not",
                    otherCallers,
                    StricterRule.PROPERTY);
        }
        return isWritten && !node.isServing();
    }
}
