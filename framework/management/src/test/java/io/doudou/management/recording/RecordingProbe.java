package io.doudou.management.recording;

import io.doudou.app.Application;
import io.doudou.http.Surface;
import io.doudou.option.Option;

import java.util.ArrayList;
import java.util.List;

/** A management extension that gives tests the recording of an application that they start. */
public final class RecordingProbe implements Surface {

    private static final ScopedValue<List<Recording>> FOUND = ScopedValue.newInstance();

    static Recording start(Application application) {
        var found = new ArrayList<Recording>();
        ScopedValue.where(FOUND, found).run(application::start);
        return found.getFirst();
    }

    @Override
    public List<Option<?>> options() {
        return List.of();
    }

    @Override
    public Mount mount(Mounted application) {
        if (FOUND.isBound()) {
            FOUND.get().add(Recording.of(application));
        }
        return Mount.NOTHING;
    }
}
