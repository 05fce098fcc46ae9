package io.doudou.cli.upgrade;

import io.doudou.cli.project.Failure;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the elements whose text is the version of Doudou: beside the group {@code io.doudou}, or in
 * the properties that such an element refers to. Single-use.
 */
final class PomVersions {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^}]+)}");

    /** The property with which {@code doudou-parent} chooses its libraries. */
    private static final String OF_PARENT = "doudou.version";

    /** The references that have the version of {@code doudou-parent} without a definition. */
    private static final Set<String> INHERITED = Set.of(OF_PARENT, "project.parent.version");

    private final List<PomElement> elements;
    private final Set<PomElement> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<PomElement> properties;

    /**
     * @param elements all of a project, in the order of their files
     */
    PomVersions(List<PomElement> elements) {
        this.elements = elements;
        var defined = Collections.newSetFromMap(new IdentityHashMap<Object, Boolean>());
        elements.stream()
                .filter(it -> it.is("properties"))
                .forEach(it -> defined.addAll(it.element().children()));
        this.properties = elements.stream().filter(it -> defined.contains(it.element())).toList();
    }

    /**
     * The elements, in the order of their files.
     *
     * @throws Failure for a property that the project does not define, or also uses for something
     *     else
     */
    List<PomElement> places() {
        var versions = Collections.newSetFromMap(new IdentityHashMap<Object, Boolean>());
        elements.stream()
                .filter(it -> it.isOfDoudou() && !it.is(PomElement.ROOT))
                .forEach(it -> it.element().child("version").ifPresent(versions::add));
        elements.stream().filter(it -> versions.contains(it.element())).forEach(this::follow);
        definitions(OF_PARENT).forEach(this::follow);
        elements.stream().filter(it -> !visited.contains(it)).forEach(this::checkOtherUse);
        return elements.stream()
                .filter(it -> visited.contains(it) && !REFERENCE.matcher(it.text()).matches())
                .toList();
    }

    private void follow(PomElement place) {
        var reference = REFERENCE.matcher(place.text());
        if (!visited.add(place) || !reference.matches()) {
            return;
        }
        var name = reference.group(1);
        if (definitions(name).isEmpty() && !INHERITED.contains(name)) {
            throw new Failure(
                    "%s: the version of Doudou is %s, which no POM of this project defines"
                            .formatted(place.position(), place.text()),
                    List.of("Write the version there, or define it in the project's properties."));
        }
        definitions(name).forEach(this::follow);
    }

    private void checkOtherUse(PomElement other) {
        var reference = REFERENCE.matcher(other.text());
        if (other.is("version")
                && reference.matches()
                && !reference.group(1).equals(OF_PARENT)
                && definitions(reference.group(1)).stream().anyMatch(visited::contains)) {
            throw new Failure(
                    "%s: %s is the version of Doudou and of something else"
                            .formatted(other.position(), other.text()),
                    List.of("Give Doudou a property of its own, such as " + OF_PARENT + "."));
        }
    }

    private List<PomElement> definitions(String name) {
        return properties.stream().filter(it -> it.is(name)).toList();
    }
}
