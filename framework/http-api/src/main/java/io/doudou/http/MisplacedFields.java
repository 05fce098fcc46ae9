package io.doudou.http;

import io.doudou.fault.Problems;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Finds the fields of a form that its method reads only from the query. Not thread-safe. */
final class MisplacedFields {

    private static final String RULE = "belongs in the query, not in the form";

    /** Initialized by the first such field. */
    private static final class Program {
        static final boolean IS_STRICT = StricterRule.UNREAD_BODIES.binds(Settings.none());
        static final WarnOnce WARNED = new WarnOnce();
    }

    private final List<String> absentFromQuery = new ArrayList<>();
    private final List<String> readFromForm = new ArrayList<>();

    void noteAbsentFromQuery(String name) {
        absentFromQuery.add(name);
    }

    void noteReadFromForm(String name) {
        readFromForm.add(name);
    }

    /**
     * @param form the texts of each field
     */
    void report(Function<String, List<String>> form, Problems problems) {
        absentFromQuery.removeAll(readFromForm);
        for (var name : absentFromQuery) {
            if (form.apply(name).stream().anyMatch(text -> !text.isEmpty())) {
                report(name, problems);
            }
        }
        absentFromQuery.clear();
    }

    private static void report(String name, Problems problems) {
        if (Program.IS_STRICT) {
            problems.add(name, RULE);
        } else if (Program.WARNED.isDue(name)) {
            System.getLogger(Input.class.getName())
                    .log(
                            Level.WARNING,
                            "the field %s is ignored: it %s (a 400 from doudou.defaults 0.7.0 on)"
                                    .formatted(name, RULE));
        }
    }
}
