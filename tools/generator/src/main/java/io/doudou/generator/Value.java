package io.doudou.generator;

import java.util.List;

/**
 * Where the value of an expression comes from. It has no tree, so it outlives the analysis of its
 * class.
 */
@FunctionalInterface
interface Value {

    /** It stays the same, or nothing is known about it. */
    Value UNKNOWN = _ -> {};

    /** Leads the trail to the values that make its part of this one. */
    void trace(Trail trail);

    static Value anyOf(List<Value> values) {
        return trail -> values.forEach(trail::follow);
    }

    /** Each part of it may depend on each part of the inputs. */
    static Value calculatedFrom(List<Value> inputs) {
        return trail -> inputs.forEach(trail.ofWhole()::follow);
    }

    /** A component of this value. */
    default Value component(String name) {
        return trail -> trail.within(name).follow(this);
    }

    /** This value without some components, which have been replaced. */
    default Value without(List<String> components) {
        return trail -> trail.past(components).ifPresent(it -> it.follow(this));
    }

    /** A record that has this value as a component. */
    default Value asComponent(String name) {
        return trail -> trail.below(name).ifPresent(it -> it.follow(this));
    }
}
