package io.doudou.generator.read;

import io.doudou.generator.model.Options;
import io.doudou.release.StricterRule;

import java.util.Map;
import java.util.function.Supplier;

import javax.lang.model.element.Element;
import javax.lang.model.util.Elements;

/**
 * The context that all readers of one service share.
 *
 * @param elements of this compilation
 * @param problems everything that was found so far
 */
record ReaderContext(
        Elements elements,
        Options options,
        AnnotationLedger ledger,
        SourceFiles sources,
        Problems problems) {

    static ReaderContext of(Elements elements, Options options, SourceFiles sources) {
        return new ReaderContext(
                elements, options, new AnnotationLedger(), sources, new Problems());
    }

    DocComment comment(Element element) {
        return sources.comment(element);
    }

    void reportError(Site site, String message) {
        problems.add(site, message);
    }

    /**
     * Reads something whose errors are warnings if the project's defaults are older than the rule.
     */
    <T> T under(StricterRule rule, Supplier<T> reading) {
        int before = problems.list().size();
        var result = reading.get();
        for (var each : problems.removeFrom(before)) {
            report(rule, new Site(each.origin(), "", Map.of()), each.message());
        }
        return result;
    }

    /** Reports an error, or a warning if the project's defaults are older than the rule. */
    void report(StricterRule rule, Site site, String message) {
        if (rule.binds(options.defaults())) {
            problems.add(site, message);
        } else {
            var note = " (an error from %s %s on)".formatted(StricterRule.PROPERTY, rule.since());
            problems.tolerate(site, message + note);
        }
    }
}
