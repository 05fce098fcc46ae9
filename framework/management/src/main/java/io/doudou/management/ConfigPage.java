package io.doudou.management;

import io.doudou.codec.tree.Json;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Surface;
import io.doudou.management.console.ShownSettings;
import io.doudou.option.Setting;

/** Lists the settings in force and where each comes from; secrets are masked. */
final class ConfigPage {

    private final Surface.Mounted application;

    ConfigPage(Surface.Mounted application) {
        this.application = application;
    }

    /** The settings as JSON. */
    Response json(Request request) {
        var settings = ShownSettings.of(application.settings(), application.options());
        var tree = settings.stream().<Json>map(ConfigPage::tree).toList();
        return JsonResponse.of(200, new Json.Elements(tree));
    }

    private static Json.Members tree(Setting setting) {
        var tree = Json.object();
        tree.put("key", setting.key());
        tree.put("value", setting.value());
        tree.put("origin", setting.origin());
        tree.put("rule", setting.rule());
        tree.put("fallback", setting.fallback());
        return tree;
    }
}
