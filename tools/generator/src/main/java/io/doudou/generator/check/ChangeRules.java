package io.doudou.generator.check;

import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.TypeUse;

/**
 * Checks that {@code Change} is used only for record components, because only a member of a JSON
 * object can be missing.
 */
final class ChangeRules extends Rules {

    @Override
    void check(Service service) {
        for (var method : service.methods()) {
            method.parameters().forEach(each -> check(each.use(), each.origin()));
            check(method.result(), method.origin());
        }
        service.components().forEach(each -> check(inner(each.use()), each.origin()));
    }

    private static TypeUse inner(TypeUse component) {
        return component.type() instanceof Type.ChangeOf change ? change.value() : component;
    }

    private void check(TypeUse use, Origin origin) {
        if (use.type() instanceof Type.ChangeOf) {
            add(origin, "a Change can only be a component of a record");
        } else {
            use.contained().ifPresent(each -> check(each, origin));
        }
    }
}
