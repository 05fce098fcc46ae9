package io.doudou.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The rule against cycles of packages cannot see a knot inside one large package. */
class ClassCyclesTest {

    private static final int CYCLE_MAX = 24;

    @Test
    void theCyclesOfTheDataPackageAreSmall() {
        var reached = dependencies("io.doudou.data");
        // Warshall's transitive closure.
        reached.forEach((via, beyond) ->
                reached.values().stream()
                        .filter(each -> each.contains(via))
                        .forEach(each -> each.addAll(beyond)));

        assertThat(reached).containsKey("io.doudou.data.Database");
        reached.forEach((type, others) ->
                assertThat(others)
                        .filteredOn(other -> reached.get(other).contains(type))
                        .as("the cycle of " + type)
                        .hasSizeLessThanOrEqualTo(CYCLE_MAX));
    }

    private static Map<String, Set<String>> dependencies(String packageName) {
        var used = new HashMap<String, Set<String>>();
        for (var type : Compiled.classes(ProjectModule.SHIPPED)) {
            if (type.getPackageName().equals(packageName)) {
                var targets = used.computeIfAbsent(topLevel(type), _ -> new HashSet<>());
                type.getDirectDependenciesFromSelf()
                        .forEach(each -> targets.add(topLevel(each.getTargetClass())));
            }
        }
        used.values().forEach(targets -> targets.retainAll(used.keySet()));
        return used;
    }

    private static String topLevel(JavaClass type) {
        return type.getBaseComponentType().getName().replaceFirst("\\$.*", "");
    }
}
