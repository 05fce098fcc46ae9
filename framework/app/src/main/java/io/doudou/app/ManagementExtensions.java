package io.doudou.app;

import io.doudou.http.NodeRecorder;
import io.doudou.http.Surface;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** The management extensions on the class path, combined. */
record ManagementExtensions(List<Surface> all) {

    static ManagementExtensions find() {
        var found = ServiceLoader.load(Surface.class, Surface.class.getClassLoader()).stream();
        return new ManagementExtensions(found.map(ServiceLoader.Provider::get).toList());
    }

    /** The recorder of the first extension that has one. */
    Optional<NodeRecorder> recorder(Settings settings, Ticker ticker) {
        var source =
                ServiceLoader.load(NodeRecorder.Source.class, Surface.class.getClassLoader())
                        .findFirst();
        return source.isPresent() ? source.get().recorder(settings, ticker) : Optional.empty();
    }

    List<Option<?>> options() {
        return all.stream().flatMap(extension -> extension.options().stream()).toList();
    }
}
