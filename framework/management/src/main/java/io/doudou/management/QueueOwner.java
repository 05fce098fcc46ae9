package io.doudou.management;

import io.doudou.hosted.ProgramLoader;
import io.doudou.http.Surface.Mounted;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * An application with queues. In one process, the gateway's port also has those of the others.
 *
 * @param program null unless programs share the process
 */
record QueueOwner(Mounted application, @Nullable ProgramLoader program) {

    /** The application of the calling thread, which a gateway in its process then knows too. */
    static QueueOwner offered(Mounted application) {
        var program = ProgramLoader.current();
        var owner = new QueueOwner(application, program);
        if (program != null) {
            program.offer(QueueOwner.class, owner);
        }
        return owner;
    }

    /** This one, and those behind its port. */
    List<QueueOwner> withThoseBehind() {
        var all = new ArrayList<>(List.of(this));
        if (program != null) {
            all.addAll(program.offered(QueueOwner.class));
        }
        return all;
    }

    List<NamedQueue> queues() {
        return NamedQueue.of(application).stream().map(it -> it.in(program)).toList();
    }
}
