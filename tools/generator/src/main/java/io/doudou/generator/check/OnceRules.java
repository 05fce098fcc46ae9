package io.doudou.generator.check;

import io.doudou.generator.model.Method;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Place;
import io.doudou.generator.model.ScalarKind;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Type;
import io.doudou.generator.model.Verb;

/** Checks that each method with {@code @Once} writes, and has arguments and a result to store. */
final class OnceRules extends Rules {

    @Override
    void check(Service service) {
        for (var method : service.methods()) {
            if (method.once() && service.settings().remote()) {
                add(
                        method,
                        "a service with @Remote cannot promise @Once: if it takes a key, declare"
                                + " @Header(\"Idempotency-Key\") and @Idempotent");
            } else if (method.once()) {
                check(method);
                method.leaves().filter(Parameter::isIdempotencyKey).forEach(this::checkKey);
            }
        }
    }

    private void check(Method method) {
        if (method.verb() == Verb.GET) {
            add(method, "@Once is for writes, but this is a GET: remove it, or add @Post");
        } else if (method.takesStream() || method.returnsStream()) {
            add(method, "@Once cannot store a stream: use a List instead of the Source");
        } else if (method.leaves().anyMatch(OnceRules::isRaw)) {
            add(method, "@Once cannot compare files or raw bodies: take a record with a byte[]");
        } else if (method.returnsRaw()
                || method.returnsXml()
                || method.result().type() instanceof Type.Download) {
            add(
                    method,
                    "@Once stores its result as JSON: return a record, and serve files or other"
                            + " formats from a GET");
        }
    }

    private static boolean isRaw(Parameter leaf) {
        return leaf.place() == Place.FILE || leaf.place() == Place.CONTENT;
    }

    private void checkKey(Parameter key) {
        if (!key.use().value().type().isPlain(ScalarKind.STRING)) {
            add(key, "the Idempotency-Key of a method with @Once must be a String");
        } else if (key.hints().defaultValue().isPresent()) {
            add(key, "with a @Default, different calls would share one Idempotency-Key: remove it");
        }
    }
}
