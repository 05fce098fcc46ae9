package io.doudou.cli.project;

import io.doudou.release.CompiledDefaults;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Finds a {@code doudou.defaults} that has not reached the compiler. Only the classes can tell,
 * because a parent outside the project may pass it on.
 */
final class UnappliedDefaults {

    private UnappliedDefaults() {}

    /** One warning for each difference in these modules, which must have been built. */
    static List<String> warnings(Project project, List<Module> modules) {
        return modules.stream().flatMap(it -> warning(project, it).stream()).distinct().toList();
    }

    private static Optional<String> warning(Project project, Module module) {
        var named = project.property(module, StricterRule.PROPERTY).flatMap(ReleaseNumber::of);
        return named.flatMap(release -> other(release, module).map(it -> message(release, it)));
    }

    private static Optional<ReleaseNumber> other(ReleaseNumber named, Module module) {
        return Module.files(module.classes().resolve(CompiledDefaults.FOLDER), "").stream()
                .map(file -> new String(FileTree.read(file), StandardCharsets.UTF_8).strip())
                .flatMap(text -> ReleaseNumber.of(text).stream())
                .filter(recorded -> !recorded.equals(named))
                .findFirst();
    }

    private static String message(ReleaseNumber named, ReleaseNumber recorded) {
        return "%1$s is %2$s, but the classes have the rules of %3$s; give maven-compiler-plugin <arg>-A%1$s=${%1$s}</arg> in its compilerArgs, and run mvn clean"
                .formatted(StricterRule.PROPERTY, named, recorded);
    }
}
