package io.doudou.cli.upgrade;

import io.doudou.cli.project.Failure;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the elements whose text is the version of Doudou: beside the group {@code io.doudou}, or in
 * the properties that such an element refers to.
 */
final class PomVersions {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^}]+)}");

    /** The property with which {@code doudou-parent} chooses its libraries. */
    private static final String OF_PARENT = "doudou.version";

    /** The references that have the version of {@code doudou-parent} without a definition. */
    private static final Set<String> INHERITED = Set.of(OF_PARENT, "project.parent.version");

    private final List<PomElement> elements;
    private final List<PomElement> properties;

    /** The elements that have or refer to the version. */
    private final Set<Place> own = new HashSet<>();

    private record Place(Path file, int position) {
        Place(PomElement element) {
            this(element.file(), element.element().begin());
        }
    }

    /**
     * @param elements all of a project, in the order of their files
     * @throws Failure for a property that the project does not define, or also uses for something
     *     else
     */
    PomVersions(List<PomElement> elements) {
        this.elements = elements;
        this.properties =
                elements.stream()
                        .filter(it -> it.is("properties"))
                        .flatMap(PomElement::children)
                        .toList();
        var versions =
                elements.stream()
                        .filter(it -> !it.is(PomElement.ROOT) && isOfDoudou(it))
                        .flatMap(PomElement::children)
                        .filter(it -> it.is("version"));
        Stream.concat(versions, properties.stream().filter(it -> it.is(OF_PARENT)))
                .forEach(this::follow);
        elements.stream().filter(it -> it.is("version") && !isOwn(it)).forEach(this::checkOtherUse);
    }

    /** The elements with the version as their text, in the order of their files. */
    List<PomElement> places() {
        return elements.stream().filter(it -> isOwn(it) && reference(it.text()).isEmpty()).toList();
    }

    /** The names of the properties that have the version. */
    List<String> propertyNames() {
        return properties.stream()
                .filter(this::isOwn)
                .map(it -> it.element().name())
                .distinct()
                .toList();
    }

    private boolean isOfDoudou(PomElement element) {
        var group = element.text("groupId");
        var groups =
                reference(group)
                        .map(name -> definitions(name, element).stream().map(PomElement::text))
                        .orElseGet(() -> Stream.of(group));
        return element.text("artifactId").startsWith("doudou")
                && groups.anyMatch("io.doudou"::equals);
    }

    private void follow(PomElement place) {
        var name = reference(place.text());
        if (!own.add(new Place(place)) || name.isEmpty()) {
            return;
        }
        var definitions = definitions(name.get(), place);
        if (definitions.isEmpty() && !INHERITED.contains(name.get())) {
            throw new Failure(
                    "%s: the version of Doudou is %s, which no POM of this project defines"
                            .formatted(place.position(), place.text()),
                    List.of("Write the version there, or define it in the project's properties."));
        }
        definitions.forEach(this::follow);
    }

    private void checkOtherUse(PomElement version) {
        if (reachesOwn(version, new HashSet<>())) {
            throw BuildFiles.sharedVersion(version.position());
        }
    }

    /** A reference to {@code doudou.version} is meant to follow Doudou, whatever it is for. */
    private boolean reachesOwn(PomElement element, Set<Place> seen) {
        return seen.add(new Place(element))
                && reference(element.text()).filter(name -> !name.equals(OF_PARENT)).stream()
                        .flatMap(name -> definitions(name, element).stream())
                        .anyMatch(definition -> isOwn(definition) || reachesOwn(definition, seen));
    }

    /**
     * Those in the folders above and below an element's POM; else those of any parent beside it.
     */
    private List<PomElement> definitions(String name, PomElement user) {
        var all = properties.stream().filter(it -> it.is(name)).toList();
        var near = all.stream().filter(it -> it.encloses(user) || user.encloses(it)).toList();
        return near.isEmpty() ? all : near;
    }

    private boolean isOwn(PomElement element) {
        return own.contains(new Place(element));
    }

    private static Optional<String> reference(String text) {
        var reference = REFERENCE.matcher(text);
        return reference.matches() ? Optional.of(reference.group(1)) : Optional.empty();
    }
}
