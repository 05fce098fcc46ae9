package io.doudou.system;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Contract;
import io.doudou.contract.Section;
import io.doudou.option.Settings;
import io.doudou.system.CallsInCode.Call;
import io.doudou.system.CallsInCode.Value;
import io.doudou.system.SystemProgram.PublicRoute;
import io.doudou.system.SystemProgram.Trait;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives a {@link SystemProgram} from the contracts and the code of its modules. */
public final class ProgramReader {

    private static final String ROUTES = "io.doudou.http.Routes";
    private static final Pattern ADMITTED =
            Pattern.compile("(?:^roles:|,)" + ServiceIdentities.ROLE + "([^,\\s]+)(?=,|$)");

    private final Settings settings;
    private final Map<String, Section> sections = new HashMap<>();
    private final Set<Section> served = new LinkedHashSet<>();
    private final Set<String> services = new HashSet<>();
    private final Set<String> calls = new HashSet<>();
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private final EventsInCode events = new EventsInCode(sections, traits);

    private ProgramReader(Settings settings) {
        this.settings = settings;
    }

    /**
     * Reads a program.
     *
     * @param modules the folders, or roots of jars, with its own classes and those of the system's
     *     modules that it uses
     * @param settings those that the user gives it
     */
    public static SystemProgram read(String name, List<Path> modules, Settings settings)
            throws IOException {
        var reader = new ProgramReader(settings);
        for (var module : modules) {
            Contract.compiled(module)
                    .sections()
                    .forEach(it -> reader.sections.put(it.javaName(), it));
        }
        for (var module : modules) {
            new CallsInCode(reader::read).read(module);
        }
        return reader.program(name);
    }

    private Value read(Call call) {
        if (call.result().equals(ROUTES) && call.name().equals("of")) {
            serve(call);
        } else if (call.owner().endsWith("Client") && call.name().equals("of")) {
            section(call, "Client").ifPresent(it -> calls.add(it.name()));
        } else if (call.name().equals("client") && call.owner().startsWith("io.doudou.")) {
            addName(call.operand(1), calls, Trait.UNKNOWN_CALLS);
        } else if (call.is(ROUTES, "named")) {
            addName(call.operand(1), services, Trait.UNKNOWN_ROUTES);
        } else if (call.is("io.doudou.gateway.Gateway", "on")) {
            traits.add(Trait.GATEWAY);
        } else if (call.is("io.doudou.security.TokenSigner", "of")) {
            traits.add(Trait.ISSUER);
        } else if (call.is("io.doudou.data.outbox.Outbox", "of")
                && List.of("", "memory", "http").contains(setting("GDD_BROKER"))) {
            traits.add(Trait.KEEPS_EVENTS);
        }
        return events.read(call);
    }

    private void serve(Call call) {
        section(call, "Routes")
                .ifPresentOrElse(served::add, () -> traits.add(Trait.UNKNOWN_ROUTES));
        if (call.owner().equals(ROUTES)) {
            addName(call.operand(0), services, Trait.UNKNOWN_ROUTES);
        }
    }

    private Optional<Section> section(Call generated, String suffix) {
        return Optional.ofNullable(sections.get(generated.owner().replaceFirst(suffix + "$", "")));
    }

    private void addName(Value name, Set<String> names, Trait otherwise) {
        if (name.isText()) {
            names.add(name.text());
        } else {
            traits.add(otherwise);
        }
    }

    private SystemProgram program(String name) {
        var routes = new ArrayList<PublicRoute>();
        var admits = new HashSet<String>();
        for (var section : served) {
            var chosen = served.size() == 1 ? setting("GDD_SERVICE_NAME") : "";
            var service = chosen.isEmpty() ? section.name() : chosen;
            services.add(service);
            for (var method : section.operations()) {
                if (method.has(Attribute.PUBLIC) && method.has(Attribute.ROUTE)) {
                    routes.add(
                            new PublicRoute(
                                    pattern(method),
                                    service,
                                    section.simpleName() + "." + method.name()));
                }
                ADMITTED.matcher(method.get(Attribute.ACCESS))
                        .results()
                        .forEach(it -> admits.add(it.group(1)));
            }
        }
        if (setting("GDD_BROKER").equals("http")) {
            traits.add(Trait.POSTS_EVENTS);
        }
        if (traits.contains(Trait.GATEWAY)) {
            prefixedServices().forEach(calls::add);
        }
        return new SystemProgram(
                name,
                Set.copyOf(services),
                Set.copyOf(calls),
                List.copyOf(routes),
                Set.copyOf(admits),
                events.events(),
                Set.copyOf(traits));
    }

    /** A server answers HEAD with the route for GET. */
    private String pattern(Block method) {
        var words = method.get(Attribute.ROUTE).replaceAll("\\{[^{}]*}", "{}").split(" ", 2);
        var root =
                ("/" + setting("GDD_ROUTE_ROOT_PATH"))
                        .replaceAll("^/+", "/")
                        .replaceFirst("/$", "");
        return words[0].replace("HEAD", "GET") + " " + root + words[words.length - 1];
    }

    private Stream<String> prefixedServices() {
        return Pattern.compile("=\\s*([^\\s,]+)")
                .matcher(setting("GDD_GATEWAY_PREFIXES"))
                .results()
                .map(it -> it.group(1));
    }

    /** By name, because the options belong to modules above this one. */
    private String setting(String name) {
        return settings.text(name).orElse("").strip();
    }
}
