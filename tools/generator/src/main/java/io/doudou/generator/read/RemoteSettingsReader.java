package io.doudou.generator.read;

import io.doudou.generator.model.RemoteSettings;

import java.util.HashMap;
import java.util.HashSet;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.VariableElement;

/** Reads the annotations that only methods of {@code @Remote} services can have. */
final class RemoteSettingsReader {

    static final String PART = "io.doudou.service.Part";
    static final String OTHER_MEMBERS = "io.doudou.service.OtherMembers";

    private RemoteSettingsReader() {}

    static RemoteSettings read(ExecutableElement method) {
        var partTypes = new HashMap<String, String>();
        var plainCookies = new HashSet<String>();
        var spread = new HashSet<String>();
        for (var parameter : method.getParameters()) {
            var name = parameter.getSimpleName().toString();
            Annotations.text(parameter, PART).ifPresent(type -> partTypes.put(name, type));
            if (isPlainCookie(parameter)) {
                plainCookies.add(name);
            }
            if (Annotations.has(parameter, OTHER_MEMBERS)) {
                spread.add(name);
            }
        }
        return new RemoteSettings(
                Annotations.text(method, "io.doudou.service.Accept").orElse(""),
                Annotations.has(method, "io.doudou.service.ByStatus"),
                partTypes,
                plainCookies,
                spread);
    }

    private static boolean isPlainCookie(VariableElement parameter) {
        return Annotations.has(parameter, "io.doudou.service.Cookie")
                && Annotations.has(parameter, "io.doudou.service.PlainCookie");
    }
}
