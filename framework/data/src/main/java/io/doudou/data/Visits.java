package io.doudou.data;

import org.jooq.ExecuteContext.BatchMode;
import org.jooq.Query;
import org.jooq.VisitContext;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.stream.Stream;

/** Tells a listener in what kind of statement jOOQ visits a part. */
final class Visits {

    private Visits() {}

    /** Whether jOOQ has written this part itself, in place of a truncate or an upsert. */
    static boolean isEmulation(VisitContext visit) {
        return Stream.of(visit.queryParts())
                .anyMatch(it -> it instanceof QOM.Truncate || it instanceof QOM.Insert);
    }

    /** The statement of a batch whose values come later; its own are only placeholders. */
    static @Nullable Query batched(VisitContext visit) {
        var execution = visit.context().executeContext();
        return execution != null && execution.batchMode() == BatchMode.SINGLE
                ? execution.batchQueries()[0]
                : null;
    }
}
