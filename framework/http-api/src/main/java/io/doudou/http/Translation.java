package io.doudou.http;

import io.doudou.fault.Fault;
import io.doudou.fault.Problem;
import io.doudou.http.language.MessageBundles;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the problems of invalid requests with the bundle {@code ValidationMessages}, into the
 * language of the caller. Valid requests cost nothing.
 */
final class Translation implements Filter {

    /** {@code {key;member=value|fallback text}}. */
    private static final Pattern KEY = Pattern.compile("\\{([^{};|]+)((?:;[^{};|]*)*)\\|([^{}]*)}");

    private static final Pattern MEMBER = Pattern.compile("\\{([^{}]+)}");

    private final MessageBundles bundles;

    /**
     * @param resources opens a file of the service, or gives null
     */
    Translation(Function<String, @Nullable InputStream> resources) {
        this.bundles =
                new MessageBundles(
                        resources, StricterRule.TRANSLATED_FAULTS.binds(Settings.none()));
    }

    @Override
    public Response filter(Request request, Handler next) throws Exception {
        try {
            return next.handle(request);
        } catch (Fault fault) {
            boolean hasKeys =
                    fault.problems().stream().anyMatch(each -> KEY.matcher(each.detail()).find());
            var languages = request.headers().first("Accept-Language").orElse("");
            throw hasKeys ? translated(fault, bundles.of(languages)) : fault;
        }
    }

    private static Fault translated(Fault fault, List<Properties> texts) {
        return fault.withProblems(
                fault.problems().stream()
                        .map(each -> new Problem(each.name(), translated(each.detail(), texts)))
                        .toList());
    }

    private static String translated(String detail, List<Properties> texts) {
        return KEY.matcher(detail).replaceAll(key -> Matcher.quoteReplacement(message(key, texts)));
    }

    /** The message of the first bundle that has the key, else the fallback text. */
    private static String message(MatchResult key, List<Properties> texts) {
        for (var bundle : texts) {
            var text = bundle.getProperty(key.group(1));
            if (text != null) {
                return interpolate(text, key.group(2));
            }
        }
        return key.group(3);
    }

    /** Interpolates the attributes of the constraint into a message. */
    private static String interpolate(String text, String members) {
        return MEMBER.matcher(text)
                .replaceAll(name -> {
                    for (var member : members.split(";")) {
                        if (member.startsWith(name.group(1) + "=")) {
                            var value = member.substring(name.group(1).length() + 1);
                            return Matcher.quoteReplacement(value);
                        }
                    }
                    return Matcher.quoteReplacement(name.group());
                });
    }
}
