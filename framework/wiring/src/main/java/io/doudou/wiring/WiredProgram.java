package io.doudou.wiring;

import static io.doudou.contract.WiringLine.ANY;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.doudou.contract.Attribute;
import io.doudou.contract.Section;
import io.doudou.contract.WiringLine;
import io.doudou.contract.WiringLine.Kind;
import io.doudou.contract.WiringLine.Part;
import io.doudou.contract.WiringLine.Source;
import io.doudou.option.Settings;
import io.doudou.system.QueueOfTopic;
import io.doudou.system.ServiceIdentities;
import io.doudou.wiring.SystemProgram.PublicRoute;
import io.doudou.wiring.SystemProgram.Trait;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns the wiring lines of a program, and its settings, into a {@link SystemProgram}. */
final class WiredProgram {

    private static final Pattern ADMITTED =
            Pattern.compile("(?:^roles:|,)" + ServiceIdentities.ROLE + "([^,\\s]+)(?=,|$)");

    private final List<WiringLine> lines;
    private final List<Section> served;
    private final Settings settings;

    /**
     * @param sections by the names of their types
     */
    WiredProgram(List<WiringLine> all, Map<String, Section> sections, Settings settings) {
        this.lines =
                all.stream()
                        .filter(it -> it.source() != Source.NEVER)
                        .map(it -> it.from(Source.CODE))
                        .toList();
        this.served =
                sections.values().stream()
                        .filter(it -> lines.contains(Kind.SERVES.of(it.name(), it.javaName())))
                        .sorted(Comparator.comparing(Section::javaName))
                        .toList();
        this.settings = settings;
    }

    /**
     * @param isChecked whether the running program should compare its wiring with this one
     */
    SystemProgram named(String name, boolean isChecked) {
        return new SystemProgram(
                name,
                names(Kind.SERVES).map(this::registered).collect(toUnmodifiableSet()),
                Stream.concat(names(Kind.CALLS), prefixedServices()).collect(toUnmodifiableSet()),
                lines(Kind.PUBLIC).flatMap(this::routes).toList(),
                admitted(),
                events(),
                Stream.of(Trait.values())
                        .filter(it -> has(it, isChecked))
                        .collect(toUnmodifiableSet()));
    }

    private boolean has(Trait trait, boolean isChecked) {
        return switch (trait) {
            case GATEWAY -> lines.contains(Part.GATEWAY.line());
            case ISSUER -> lines.contains(Part.ISSUER.line());
            case KEEPS_EVENTS ->
                    lines.contains(Part.OUTBOX.line())
                            && List.of("", "memory", "http").contains(setting("GDD_BROKER"));
            case POSTS_EVENTS -> setting("GDD_BROKER").equals("http");
            case UNKNOWN_ROUTES ->
                    lines.contains(Kind.SERVES.of(ANY))
                            || lines(Kind.PUBLIC).anyMatch(it -> routes(it).findAny().isEmpty());
            case UNKNOWN_CALLS -> lines.contains(Kind.CALLS.of(ANY));
            case UNKNOWN_QUEUES -> lines.contains(Kind.RECEIVES.of(ANY));
            case UNKNOWN_TOPICS -> lines.contains(Kind.PUBLISHES.of(ANY));
            case CHECKS_WIRING -> isChecked;
        };
    }

    /** A setting renames the only interface of a program. */
    private String registered(String service) {
        var chosen = setting("GDD_SERVICE_NAME");
        boolean isOnly = served.size() == 1 && served.getFirst().name().equals(service);
        return isOnly && !chosen.isEmpty() ? chosen : service;
    }

    /** None if no interface of the program has the route. */
    private Stream<PublicRoute> routes(WiringLine line) {
        var pattern = WiringLine.pattern(line.names().getLast());
        return served.stream()
                .filter(section -> section.name().equals(line.name()))
                .flatMap(section -> methodsAt(pattern, section))
                .map(method -> new PublicRoute(withRoot(pattern), registered(line.name()), method));
    }

    private static Stream<String> methodsAt(String pattern, Section section) {
        return section.operations().stream()
                .filter(it -> WiringLine.pattern(it.get(Attribute.ROUTE)).equals(pattern))
                .map(it -> section.simpleName() + "." + it.name());
    }

    private String withRoot(String pattern) {
        var words = pattern.split(" ", 2);
        var root =
                ("/" + setting("GDD_ROUTE_ROOT_PATH"))
                        .replaceAll("^/+", "/")
                        .replaceFirst("/$", "");
        return words[0] + " " + root + words[words.length - 1];
    }

    private Set<String> admitted() {
        return served.stream()
                .flatMap(it -> it.operations().stream())
                .flatMap(method -> ADMITTED.matcher(method.get(Attribute.ACCESS)).results())
                .map(it -> it.group(1))
                .collect(toUnmodifiableSet());
    }

    private SystemProgram.Events events() {
        return new SystemProgram.Events(
                names(Kind.PUBLISHES).collect(toUnmodifiableSet()),
                names(Kind.RECEIVES).collect(toUnmodifiableSet()),
                lines(Kind.RECEIVES)
                        .filter(it -> it.names().size() > 1)
                        .map(it -> new QueueOfTopic(it.name(), it.names().getLast()))
                        .collect(toUnmodifiableSet()));
    }

    private Stream<String> prefixedServices() {
        var prefixes = lines.contains(Part.GATEWAY.line()) ? setting("GDD_GATEWAY_PREFIXES") : "";
        return Pattern.compile("=\\s*([^\\s,]+)")
                .matcher(prefixes)
                .results()
                .map(it -> it.group(1));
    }

    private Stream<String> names(Kind kind) {
        return lines(kind).map(WiringLine::name).filter(it -> !it.equals(ANY));
    }

    private Stream<WiringLine> lines(Kind kind) {
        return lines.stream().filter(it -> it.kind() == kind);
    }

    /** By name, because some of the options belong to modules above this one. */
    private String setting(String name) {
        return settings.text(name).orElse("").strip();
    }
}
