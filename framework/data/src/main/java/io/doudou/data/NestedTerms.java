package io.doudou.data;

import io.doudou.data.Transaction.Isolation;

/** Reports the settings of a nested transaction that the surrounding one does not fulfil. */
final class NestedTerms {

    private static final String ADVICE = ": give the outermost transaction this setting";

    private NestedTerms() {}

    static void check(
            Transaction nested, Transaction outermost, Session session, CallSiteWarnings warnings) {
        var isolation = nested.isolation().orElse(Isolation.READ_COMMITTED);
        if (isolation != Isolation.READ_COMMITTED && isolation.level() > session.isolationLevel()) {
            warnings.warn(
                    "a nested transaction asks for "
                            + isolation
                            + ", but runs at the weaker level of the surrounding one"
                            + ADVICE);
        }
        if (nested.limit().isPresent()
                && outermost
                        .limit()
                        .filter(it -> it.compareTo(nested.limit().get()) <= 0)
                        .isEmpty()) {
            warnings.warn("the timeout of a nested transaction has no effect" + ADVICE);
        }
        if (nested.attemptsMax() > 1 && outermost.attemptsMax() == 1) {
            warnings.warn("a nested transaction is not retried after a conflict" + ADVICE);
        }
    }
}
