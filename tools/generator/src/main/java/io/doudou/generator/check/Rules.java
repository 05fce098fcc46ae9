package io.doudou.generator.check;

import io.doudou.generator.model.Method;
import io.doudou.generator.model.Origin;
import io.doudou.generator.model.Parameter;
import io.doudou.generator.model.Problem;
import io.doudou.generator.model.Service;

import java.util.ArrayList;
import java.util.List;

/** A group of related checks, which collects its violations. Single-use. */
abstract class Rules {

    private final List<Problem> problems = new ArrayList<>();

    final List<Problem> violations(Service service) {
        check(service);
        return problems;
    }

    abstract void check(Service service);

    final void add(Method method, String message) {
        add(method.origin(), message);
    }

    final void add(Parameter parameter, String message) {
        add(parameter.origin(), message);
    }

    final void add(Origin origin, String message) {
        problems.add(new Problem(origin, message));
    }
}
