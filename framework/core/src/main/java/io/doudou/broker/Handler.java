package io.doudou.broker;

import io.doudou.option.Settings;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One entry of {@link Listeners}: the user's code for one topic, or for one kind of its events.
 *
 * @param kind empty unless methods share the topic
 * @param event the type that the code takes; {@code Object} if that is not known
 * @param once how events are identified, if each is to take effect once
 * @param isJoined whether it has passed through {@link Listeners#and}
 */
record Handler(
        String topic,
        Optional<Kind> kind,
        Class<?> event,
        Code code,
        Terms terms,
        Optional<NamedIds> once,
        boolean isJoined,
        Foreign foreign) {

    /** One kind of the events of a topic; the name is empty for those without a label. */
    record Kind(SharedTopic topic, String name) {}

    /**
     * What the user has said of other programs' messages.
     *
     * @param tombstones receives their keys
     */
    record Foreign(boolean omitsZeros, Optional<Listeners.Typed<String>> tombstones) {
        static final Foreign NONE = new Foreign(false, Optional.empty());
    }

    /** Reads the event of a delivery, and lets the guard decide whether the user's code gets it. */
    interface Code {
        void receive(Delivery delivery, EventReading reading, Guard guard) throws Exception;
    }

    /** Passes on the message as it is. */
    record RawCode(Receiver receiver) implements Code {
        @Override
        public void receive(Delivery delivery, EventReading reading, Guard guard) throws Exception {
            guard.pass(delivery, delivery.message(), receiver);
        }
    }

    /** Stands between an event that has been read and the user's code. */
    interface Guard {
        Guard NONE = (delivery, _, work) -> work.receive(delivery);

        void pass(Delivery delivery, Object event, Receiver work) throws Exception;
    }

    static Handler of(String topic, Optional<Kind> kind, Code code) {
        return new Handler(
                topic,
                kind,
                Object.class,
                code,
                Terms.DEFAULTS,
                Optional.empty(),
                false,
                Foreign.NONE);
    }

    static Set<String> kinds(List<Handler> handlers) {
        return handlers.stream().map(Handler::kindName).collect(Collectors.toSet());
    }

    Handler taking(Class<?> type) {
        return new Handler(topic, kind, type, code, terms, once, isJoined, foreign);
    }

    Handler joined() {
        return new Handler(topic, kind, event, code, terms, once, true, foreign);
    }

    Handler with(Terms changed) {
        return new Handler(topic, kind, event, code, changed, once, isJoined, foreign);
    }

    Handler with(NamedIds ids) {
        return new Handler(topic, kind, event, code, terms, Optional.of(ids), isJoined, foreign);
    }

    Handler omittingZeros() {
        return with(new Foreign(true, foreign.tombstones()));
    }

    Handler withTombstones(Listeners.Typed<String> receiver) {
        return with(new Foreign(foreign.omitsZeros(), Optional.of(receiver)));
    }

    private Handler with(Foreign changed) {
        return new Handler(topic, kind, event, code, terms, once, isJoined, changed);
    }

    /** Returns a copy whose names have the values of the settings that they refer to. */
    Handler resolved(Settings settings) {
        var name = ConfiguredNames.resolve(topic, settings);
        var named = ConfiguredNames.resolve(terms, settings);
        return new Handler(name, kind, event, code, named, once, isJoined, foreign);
    }

    /** Whether a program of 0.3.0 could have this handler. */
    boolean predatesChecks() {
        return kind.isEmpty() && once.isEmpty() && !isJoined;
    }

    NamedIds ids() {
        return once.orElse(NamedIds.NONE);
    }

    String kindName() {
        return kind.map(Kind::name).orElse("");
    }

    /** As messages name it. */
    String title() {
        return topic + terms.queue().map(" in the queue "::concat).orElse("");
    }
}
