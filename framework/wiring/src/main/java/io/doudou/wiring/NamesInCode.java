package io.doudou.wiring;

import io.doudou.contract.StoredName;
import io.doudou.wiring.CallsInCode.Call;
import io.doudou.wiring.CallsInCode.Value;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the names that compiled code gives to queues, and to jobs that run on one node. */
public final class NamesInCode {

    private static final String JOB = "io.doudou.job.Job";

    private final Set<StoredName> names = new HashSet<>();
    private boolean hasComputed;

    /** Adds the classes in a folder, or in the root of a jar. */
    public NamesInCode read(Path classes) throws IOException {
        new CallsInCode(this::read).read(classes);
        return this;
    }

    public List<StoredName> names() {
        return List.copyOf(names);
    }

    /** Whether a queue or such a job has a name that is no constant. */
    public boolean hasComputed() {
        return hasComputed;
    }

    private Value read(Call call) {
        if (call.namesQueue()) {
            add(StoredName.Kind.QUEUE, call.operands().getLast());
        } else if (call.is(JOB, "onOneNode")) {
            add(StoredName.Kind.JOB, call.operand(0));
        }
        // A job stands for its name: that is the first operand of each method that returns one.
        return call.owner().equals(JOB) && call.result().equals(JOB)
                ? call.operand(0)
                : Value.UNKNOWN;
    }

    private void add(StoredName.Kind kind, Value name) {
        if (name.isText()) {
            names.add(new StoredName(kind, name.text()));
        } else {
            hasComputed = true;
        }
    }
}
