package io.doudou.generator.check;

import io.doudou.generator.model.Component;
import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.RemoteSettings;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Success;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.Verb;

import java.util.regex.Pattern;

/** Checks the annotations that describe a third party's service, and that only those have them. */
final class RemoteRules extends Rules {

    private static final Pattern MEDIA_TYPES =
            Pattern.compile("[\\w.*+-]+/[\\w.*+-]+( *[;,][ -~]*)?");

    @Override
    void check(Service service) {
        service.methods()
                .forEach(service.settings().remote() ? each -> check(service, each) : this::refuse);
    }

    private void refuse(Method method) {
        if (method.verb() == Verb.HEAD) {
            add(method, "@Head is for services with @Remote: a @Get also responds to HEAD");
        }
        if (!method.settings().remote().equals(RemoteSettings.NONE)) {
            add(
                    method,
                    "@Accept, @ByStatus, @Part, @PlainCookie and @OtherMembers on a"
                            + " parameter are for services with @Remote");
        }
    }

    private void check(Service service, Method method) {
        var settings = method.settings().remote();
        var result = method.result().value().type();
        if (method.verb() == Verb.HEAD && !(result instanceof Type.Nothing)) {
            add(method, "the response to HEAD has no body: return Reply<Void> or void");
        }
        if (!settings.accept().isEmpty() && !MEDIA_TYPES.matcher(settings.accept()).matches()) {
            add(method, "@Accept needs media types such as \"application/vnd.shop.v2+json\"");
        }
        boolean isAddress =
                result.isPlain(ScalarKind.STRING)
                        && method.success().form() == Success.Form.PLAIN
                        && !method.returnsRaw();
        if (method.success().isRedirect() && !isAddress) {
            add(method, "the result of a redirect is its address: return a String");
        }
        if (settings.isByStatus() && !isByStatus(service, result)) {
            add(
                    method,
                    "@ByStatus needs a record with a nullable component for each body, such as"
                            + " @JsonName(\"202\") @Nullable Job accepted, and no other but int"
                            + " status");
        }
        method.parameters().forEach(each -> check(each, settings));
    }

    private static boolean isByStatus(Service service, Type result) {
        if (!(result instanceof Type.RecordRef reference)) {
            return false;
        }
        var bodies =
                service.record(reference).components().stream()
                        .filter(each -> !each.wireName().equals("status"))
                        .toList();
        return !bodies.isEmpty() && bodies.stream().allMatch(RemoteRules::isBodyOfStatus);
    }

    private static boolean isBodyOfStatus(Component component) {
        return component.wireName().matches("2(\\d\\d|XX)") && component.use().nullable();
    }

    private void check(Parameter parameter, RemoteSettings settings) {
        var place = parameter.place();
        var partType = settings.partTypes().get(parameter.name());
        if (partType != null && place != Place.FORM && place != Place.FILE) {
            add(parameter, "@Part is for a field of a form, in a method without another body");
        } else if (partType != null && !MEDIA_TYPES.matcher(partType).matches()) {
            add(parameter, "@Part needs a media type such as \"image/png\"");
        }
        if (settings.plainCookies().contains(parameter.name())
                && !parameter.hints().separator().isEmpty()) {
            add(parameter, "a list in a cookie must be encoded: drop @PlainCookie");
        }
        boolean isMap = parameter.use().value().type() instanceof Type.MapOf;
        if (settings.spread().contains(parameter.name())
                && !(isMap && parameter.hints().isFlattened())) {
            add(parameter, "@OtherMembers is for a Map<String, ...> in the query or a form");
        }
    }
}
