package io.doudou.generator.read;

import io.doudou.generator.model.Constraint;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.Limit.Composed;
import io.doudou.generator.model.StandardMessages;
import io.doudou.generator.model.Type;
import io.doudou.release.StricterRule;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;

import javax.lang.model.element.AnnotationMirror;

/**
 * Reads constraint annotations: built-in, custom and composed ones. An unknown constraint, or one
 * on an unsupported type, is a compile error: a check that silently never runs is worse than none.
 */
final class ConstraintReader {

    private final ReaderContext context;
    private final CustomConstraintReader customReader;

    ConstraintReader(ReaderContext context) {
        this.context = context;
        this.customReader = new CustomConstraintReader(context);
    }

    /** The constraints among the annotations of one use of {@code type}; each only once. */
    List<Constraint> read(List<AnnotationMirror> mirrors, Type type, Site site) {
        return ConstraintUse.among(mirrors).stream()
                .flatMap(each -> read(each, type, site).stream())
                .distinct()
                .toList();
    }

    private List<Constraint> read(ConstraintUse use, Type type, Site site) {
        if (!use.isInDefaultGroup()) {
            refuse(use, site, "@" + use.simpleName() + " cannot have groups here: leave them out");
        }
        if (isNotNull(use)) {
            return List.of();
        }
        return BuiltInLimits.isBuiltIn(use)
                ? readBuiltIn(use, type, site)
                : readComposed(use, type, site);
    }

    private static boolean isNotNull(ConstraintUse use) {
        return use.name().equals(ConstraintUse.STANDARD + "NotNull");
    }

    private List<Constraint> readBuiltIn(ConstraintUse use, Type type, Site site) {
        var name = "@" + use.simpleName();
        try {
            var limits = BuiltInLimits.of(use, context.options().defaults());
            if (limits.isEmpty()) {
                refuse(use, site, unknown(use));
                return use.parts().stream()
                        .flatMap(each -> read(each, type, site).stream())
                        .toList();
            }
            if (BuiltInLimits.fits(limits.getFirst(), type)) {
                return constraints(use, limits, type, site);
            }
            context.reportError(
                    site,
                    name
                            + " limits "
                            + BuiltInLimits.supportedTypes(limits.getFirst())
                            + " only: remove it");
        } catch (NumberFormatException failure) {
            context.reportError(site, name + " needs a number such as \"0.01\"");
        } catch (PatternSyntaxException failure) {
            context.reportError(site, name + ": " + failure.getDescription());
        }
        return List.of();
    }

    /** Reads the constraints that one is composed of, and its validator. */
    private List<Constraint> readComposed(ConstraintUse use, Type type, Site site) {
        var parts = new ArrayList<List<Constraint>>();
        use.parts().forEach(each -> parts.add(read(each, type, site)));
        var own = customReader.read(use, type, site);
        if (own.isEmpty() && (parts.isEmpty() || !use.validators().isEmpty())) {
            refuse(use, site, unknown(use));
        }
        own.ifPresent(limit -> parts.add(List.of(constraint(use, limit, type, site))));
        if (use.composition() != Composed.Kind.ALL) {
            var limits =
                    parts.stream()
                            .<Limit>map(each -> new Composed(Composed.Kind.ALL, limits(each)))
                            .toList();
            return List.of(constraint(use, new Composed(use.composition(), limits), type, site));
        }
        var all = parts.stream().flatMap(List::stream).toList();
        return use.meta("jakarta.validation.ReportAsSingleViolation").isPresent()
                ? constraints(use, limits(all), type, site)
                : all;
    }

    private static List<Limit> limits(List<Constraint> constraints) {
        return constraints.stream().map(Constraint::limit).toList();
    }

    /** A message of the user stands for all limits; otherwise each has its default one. */
    private List<Constraint> constraints(
            ConstraintUse use, List<Limit> limits, Type type, Site site) {
        return limits.size() > 1
                        && !(BuiltInLimits.isBuiltIn(use) && ConstraintMessage.isDefault(use))
                ? List.of(constraint(use, new Composed(Composed.Kind.ALL, limits), type, site))
                : limits.stream().map(each -> constraint(use, each, type, site)).toList();
    }

    private Constraint constraint(ConstraintUse use, Limit limit, Type type, Site site) {
        if (ConstraintMessage.hasExpression(use)) {
            context.problems()
                    .warn(
                            site,
                            "the message of @%s is not used, because expressions are not evaluated: write it without ${...}"
                                    .formatted(use.simpleName()));
        }
        return new Constraint(limit, ConstraintMessage.of(use, StandardMessages.of(limit, type)));
    }

    /** Older projects compile with a constraint of which a part is checked. */
    private void refuse(ConstraintUse use, Site site, String message) {
        if (isNotNull(use) || !use.parts().isEmpty()) {
            context.report(StricterRule.UNAPPLIED_ANNOTATIONS, site, message);
        } else {
            context.reportError(site, message);
        }
    }

    private static String unknown(ConstraintUse use) {
        return "the constraint @"
                + use.simpleName()
                + " is not known here: check it in the record's constructor and throw an"
                + " IllegalArgumentException";
    }
}
