package io.doudou.tidy;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;

import io.doudou.text.Modules;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import java.util.List;
import java.util.function.Predicate;

/**
 * Checks the allowed dependencies between modules and packages: nearly every module depends on
 * {@code core} alone.
 */
class ArrowsTest {

    @Test
    void everyShippedModuleHasRules() {
        assertThat(ProjectModule.SHIPPED)
                .extracting(ProjectModule::folder)
                .as("the modules in ProjectModule.SHIPPED")
                .containsExactlyInAnyOrderElementsOf(Modules.shipped());
    }

    @ParameterizedTest
    @FieldSource("io.doudou.tidy.ProjectModule#SHIPPED")
    void aModuleHasOnlyAllowedDependencies(ProjectModule module) {
        var violations =
                forbidden(module, dependency -> !module.mayDependOn(dependency.getTargetClass()));

        assertThat(violations).as(module + " has forbidden dependencies").isEmpty();
    }

    @ParameterizedTest
    @FieldSource("io.doudou.tidy.ProjectModule#SHIPPED")
    void aModuleKeepsToItsPackages(ProjectModule module) {
        var foreignPackages =
                Compiled.classes(module).stream()
                        .map(JavaClass::getPackageName)
                        .filter(name -> !module.owns(name))
                        .distinct()
                        .toList();

        assertThat(foreignPackages).as("packages that do not belong in " + module).isEmpty();
    }

    @Test
    void onlyLiveRunAndSeedOfTheCliDependOnHttp() {
        var violations = forbidden(ProjectModule.CLI, dependency -> !maySeeInCli(dependency));

        assertThat(violations).as("only live, run and seed may use a service").isEmpty();
    }

    @Test
    void theFrameworkUsesNoProtocolPluginOrTool() {
        var framework = Modules.named("core").resolveSibling("");

        assertThat(ProjectModule.SHIPPED)
                .filteredOn(module -> module.folder().startsWith(framework))
                .flatExtracting(ProjectModule::modules)
                .isNotEmpty()
                .as("the framework finds these by the service loader")
                .allMatch(name -> Modules.named(name).startsWith(framework));
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.doudou.(**)")
                .should()
                .beFreeOfCycles()
                .check(Compiled.classes(ProjectModule.SHIPPED));
    }

    @Test
    void readerAndWriterOfTheGeneratorAreIndependent() {
        var violations =
                forbidden(ProjectModule.GENERATOR, dependency -> !maySeeInGenerator(dependency));

        assertThat(violations).as("read and write may share only model").isEmpty();
    }

    /**
     * The wire format has no dependencies; the protocol uses it, options, faults, workers and time,
     * but no service types.
     */
    @Test
    void theGossipProtocolDoesNotDependOnServiceTypes() {
        var violations = forbidden(ProjectModule.GOSSIP, dependency -> !maySeeInGossip(dependency));

        assertThat(violations).as("discovery -> gossip -> gossip.wire").isEmpty();
    }

    @Test
    void allStaticFieldsAreFinal() {
        var changing =
                Compiled.classes(ProjectModule.SHIPPED).stream()
                        .flatMap(type -> type.getFields().stream())
                        .filter(field -> field.getModifiers().contains(JavaModifier.STATIC))
                        .filter(field -> !field.getModifiers().contains(JavaModifier.FINAL))
                        .map(JavaField::getFullName)
                        .toList();

        assertThat(changing).as("mutable static state breaks multiple instances").isEmpty();
    }

    @Test
    void nettyAndJacksonAreInNoPublicSignature() {
        var shown =
                ProjectModule.RUNNING.stream()
                        .flatMap(module -> Compiled.exported(module).stream())
                        .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                        .flatMap(Signatures::visible)
                        .filter(seen -> seen.name().matches("(io\\.netty|com\\.fasterxml)\\..*"))
                        .map(Signatures.ExposedType::toString)
                        .toList();

        assertThat(shown).as("library types exposed in the public API").isEmpty();
    }

    /** The dependencies of a module's classes that break a rule, as {@code origin -> target}. */
    private static List<String> forbidden(ProjectModule module, Predicate<Dependency> isForbidden) {
        return Compiled.classes(module).stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(isForbidden)
                .map(ArrowsTest::names)
                .distinct()
                .toList();
    }

    private static String names(Dependency dependency) {
        return dependency.getOriginClass().getName()
                + " -> "
                + dependency.getTargetClass().getName();
    }

    private static boolean maySeeInCli(Dependency dependency) {
        return dependency
                        .getOriginClass()
                        .getPackageName()
                        .matches("io\\.doudou\\.cli\\.(live|run|seed)")
                || !dependency.getTargetClass().getName().matches("io\\.doudou\\.(app|http)\\..*");
    }

    /** Writers may also use message descriptors, which are built from the model. */
    private static boolean maySeeInGenerator(Dependency dependency) {
        var origin = dependency.getOriginClass().getPackageName();
        var target = dependency.getTargetClass().getPackageName();
        var generator = "io.doudou.generator";
        return origin.equals(generator)
                || !target.startsWith(generator)
                || target.equals(origin)
                || target.equals(generator + ".model")
                || (origin.equals(generator + ".write") && target.equals(generator + ".shape"));
    }

    private static boolean maySeeInGossip(Dependency dependency) {
        var target = dependency.getTargetClass().getBaseComponentType().getPackageName();
        var allowed =
                switch (dependency.getOriginClass().getPackageName()) {
                    case "io.doudou.gossip.wire" -> List.of("io.doudou.gossip.wire");
                    case "io.doudou.gossip" ->
                            List.of(
                                    "io.doudou.gossip",
                                    "io.doudou.gossip.wire",
                                    "io.doudou.option",
                                    "io.doudou.fault",
                                    // For the node's own address, which all registries determine in
                                    // the same way.
                                    "io.doudou.plugin",
                                    "io.doudou.task",
                                    "io.doudou.time",
                                    "io.doudou.time.pace");
                    default -> List.of(target);
                };
        return !ProjectModule.isBelow(target, "io.doudou") || allowed.contains(target);
    }
}
