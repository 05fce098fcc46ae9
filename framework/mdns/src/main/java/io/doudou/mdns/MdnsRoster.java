package io.doudou.mdns;

import io.doudou.figure.Figure;
import io.doudou.figure.Metric;
import io.doudou.registry.Roster;
import io.doudou.registry.Sighting;

import java.util.List;
import java.util.function.Supplier;

/** The registry view with metrics of the network. */
record MdnsRoster(Roster delegate, Supplier<List<Metric>> metrics) implements Roster {

    @Override
    public List<Sighting> sightings() {
        return delegate.sightings();
    }

    @Override
    public List<Figure> figures() {
        return Figure.listOf(metrics.get());
    }
}
