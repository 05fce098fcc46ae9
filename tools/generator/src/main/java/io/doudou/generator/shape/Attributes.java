package io.doudou.generator.shape;

import io.doudou.contract.Attribute;

import java.util.EnumMap;
import java.util.Map;

/** Collects the attributes of one line of a contract. */
record Attributes(Map<Attribute, String> map) {

    Attributes() {
        this(new EnumMap<>(Attribute.class));
    }

    Attributes flag(Attribute attribute, boolean isSet) {
        if (isSet) {
            map.put(attribute, "");
        }
        return this;
    }

    /** Appends a value to those of the attribute, unless it is empty. */
    Attributes add(Attribute attribute, String value) {
        if (!value.isEmpty()) {
            map.merge(attribute, value, (first, other) -> first + "," + other);
        }
        return this;
    }
}
