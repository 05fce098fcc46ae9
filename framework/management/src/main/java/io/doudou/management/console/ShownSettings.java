package io.doudou.management.console;

import io.doudou.api.Internal;
import io.doudou.call.CallScope;
import io.doudou.codec.tree.Json;
import io.doudou.http.Surface;
import io.doudou.option.LiveSettings;
import io.doudou.option.Option;
import io.doudou.option.Setting;
import io.doudou.option.Settings;

import java.net.URI;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;

/** The settings as pages show them: a value is masked unless it is known not to be secret. */
@Internal
public final class ShownSettings {
    /** Doudou's own options, each of which says whether it is a secret. */
    private static final Pattern OWN =
            Pattern.compile(
                    "GDD_.*|MICRO_.*|PUBSUB_EMULATOR_HOST|DB_(DRIVER|HOST|PORT|USER|SCHEMA|CHARSET)");

    /** A parameter of a URL, also in the forms of JDBC. */
    private static final Pattern PARAMETER = Pattern.compile("([?&;][\\w.-]+=)[^&]+");

    /** The login of an address without a scheme, in a list. */
    private static final Pattern BARE_LOGIN = Pattern.compile("(^|,)(?![^,]*://)[^,]+@");

    /** A credential in a list of names and values, such as the fields of a token request. */
    private static final Pattern SECRET_FIELD =
            Pattern.compile(
                    "(?i)((?:^|,)\\s*[\\w.-]*(?:secret|password|assertion|token|key)\\s*=)[^,]+");

    private ShownSettings() {}

    /** In the order of their keys. */
    public static List<Setting> of(Settings settings, List<Option<?>> options) {
        return options.stream()
                .sorted(Comparator.comparing(Option::key))
                .map(option -> shown(settings.list(List.of(option)).getFirst(), option))
                .toList();
    }

    /** The settings of an application as JSON objects. */
    public static List<Json> json(Surface.Mounted application) {
        var live = LiveSettings.of(application.settings());
        var since = new HashMap<String, String>();
        application.options().stream()
                .filter(Option::isLive)
                .forEach(it ->
                        since.put(
                                it.key(),
                                live.since(it).truncatedTo(ChronoUnit.SECONDS).toString()));
        return of(application.settings(), application.options()).stream()
                .<Json>map(it -> tree(it).putIfNotEmpty("since", since.getOrDefault(it.key(), "")))
                .toList();
    }

    private static Json.Members tree(Setting setting) {
        return Json.object()
                .put("key", setting.key())
                .put("value", setting.value())
                .put("origin", setting.origin())
                .put("rule", setting.rule())
                .put("fallback", setting.fallback());
    }

    private static Setting shown(Setting setting, Option<?> option) {
        return new Setting(
                setting.key(),
                shown(setting.value(), option),
                setting.origin(),
                setting.rule(),
                shown(setting.fallback(), option));
    }

    private static String shown(String value, Option<?> option) {
        if (!value.isEmpty() && mayBeSecret(option)) {
            return Setting.MASK;
        }
        var text = SECRET_FIELD.matcher(value).replaceAll("$1" + Setting.MASK);
        if (option.key().endsWith("_ADDRESS") && !option.isDeclaredNotSecret()) {
            text = BARE_LOGIN.matcher(text).replaceAll("$1" + Setting.MASK + "@");
        }
        return text.contains("://") || text.startsWith("jdbc:")
                ? PARAMETER.matcher(text).replaceAll("$1" + Setting.MASK)
                : text;
    }

    private static boolean mayBeSecret(Option<?> option) {
        var sample = option.fallback();
        return (sample instanceof String || sample instanceof URI || sample instanceof List)
                && !option.isDeclaredNotSecret()
                && (!OWN.matcher(option.key()).matches() || CallScope.isCredential(option.key()));
    }
}
