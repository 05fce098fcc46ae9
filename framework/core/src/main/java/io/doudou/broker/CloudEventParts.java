package io.doudou.broker;

import io.doudou.codec.MessageShape;
import io.doudou.fault.Malformed;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.function.BooleanSupplier;

/**
 * Decides for one subscription whether its record gets the envelope of a structured CloudEvent, or
 * the data. Before the defaults of 0.4.0, a record of attributes gets the envelope. Thread-safe.
 */
final class CloudEventParts {

    private static final Logger LOG = System.getLogger(Listeners.class.getName());

    private final boolean prefersData;
    private final boolean refusesAmbiguous;
    private final WarnOnce warning = new WarnOnce();

    CloudEventParts(ReleaseNumber defaults) {
        this.prefersData = StricterRule.INCOMPLETE_EVENTS.binds(defaults);
        this.refusesAmbiguous = StricterRule.AMBIGUOUS_CLOUD_EVENTS.binds(defaults);
    }

    /**
     * Whether the record gets the envelope.
     *
     * @param readsEnvelope whether the values of the envelope have the record's types
     * @throws Malformed when the record fits both parts, and must say which it means
     */
    boolean takesEnvelope(
            String topic, CloudEvent event, MessageShape shape, BooleanSupplier readsEnvelope) {
        var members = EventMembers.of(shape);
        var isDescribed = members.describes(event);
        var fit = members.fit(event);
        if (fit == EventMembers.Fit.BOTH && readsEnvelope.getAsBoolean()) {
            var takes = isDescribed || !prefersData;
            refuseOrWarn(topic, shape, takes);
            return takes;
        }
        if (isDescribed || prefersData) {
            return isDescribed;
        }
        var takes = fit == EventMembers.Fit.ENVELOPE && readsEnvelope.getAsBoolean();
        if (takes) {
            warn(
                    "%s: %s gets the attributes of a CloudEvent, and with doudou.defaults 0.4.0 its data. To keep the attributes, add String specversion to the record"
                            .formatted(topic, shape));
        }
        return takes;
    }

    private void refuseOrWarn(String topic, MessageShape shape, boolean takesEnvelope) {
        var reason =
                "%1$s: %2$s fits both the attributes and the data of a CloudEvent. For the attributes, add String specversion to the record; for the data, receive a record Envelope(%2$s data)"
                        .formatted(topic, shape);
        if (refusesAmbiguous) {
            throw new Malformed(reason);
        }
        warn(
                "%s. It gets the %s; with doudou.defaults 0.5.0, the event is a dead letter"
                        .formatted(reason, takesEnvelope ? "attributes" : "data"));
    }

    private void warn(String message) {
        if (warning.isDue()) {
            LOG.log(Level.WARNING, message);
        }
    }
}
