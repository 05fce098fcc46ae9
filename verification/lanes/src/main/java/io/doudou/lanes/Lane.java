package io.doudou.lanes;

import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.PostDiscoveryFilter;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The groups of tests. A test is in the first lane whose tag it has, so none is left out. */
enum Lane {
    LONG("long"),
    TIMING("timing"),
    SYSTEMS("system"),
    THOROUGH("thorough"),
    DEFAULT("default");

    private final String tag;

    Lane(String tag) {
        this.tag = tag;
    }

    static Lane of(Set<TestTag> tags) {
        return Stream.of(values())
                .filter(it -> tags.contains(TestTag.create(it.tag)))
                .findFirst()
                .orElse(DEFAULT);
    }

    static Lane named(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    PostDiscoveryFilter filter() {
        return test -> FilterResult.includedIf(of(test.getTags()) == this);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
