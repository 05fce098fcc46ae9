package io.doudou.generator.check;

import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

/** Checks that a {@code Source} is the entire result or body, and that it is not nullable. */
final class StreamRules extends Rules {

    @Override
    void check(Service service) {
        for (var method : service.methods()) {
            method.parameters().forEach(each -> checkOuter(each.use(), each.origin()));
            checkOuter(method.result(), method.origin());
        }
        service.components().forEach(each -> checkInside(each.use(), each.origin()));
    }

    private void checkOuter(TypeUse use, Origin origin) {
        if (!(use.type() instanceof Type.StreamOf stream)) {
            checkInside(use, origin);
        } else if (use.nullable()) {
            add(origin, "a Source must not be null: return an empty one instead");
        } else if (!use.constraints().isEmpty()) {
            add(
                    origin,
                    "the length of a Source is not known in advance: put constraints on its"
                            + " values");
        } else if (stream.element().nullable()) {
            add(origin, "the values of a Source are never null: write it without @Nullable");
        } else {
            checkInside(stream.element(), origin);
        }
    }

    private void checkInside(TypeUse use, Origin origin) {
        if (use.type() instanceof Type.StreamOf) {
            add(origin, "a Source must be a whole parameter or a whole result");
        } else {
            use.contained().ifPresent(each -> checkInside(each, origin));
        }
    }
}
