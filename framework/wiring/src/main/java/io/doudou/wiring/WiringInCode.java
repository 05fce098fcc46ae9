package io.doudou.wiring;

import static io.doudou.contract.WiringLine.ANY;

import io.doudou.contract.Attribute;
import io.doudou.contract.Block;
import io.doudou.contract.Section;
import io.doudou.contract.WiringLine;
import io.doudou.contract.WiringLine.Kind;
import io.doudou.contract.WiringLine.Part;
import io.doudou.wiring.CallsInCode.Call;
import io.doudou.wiring.CallsInCode.Value;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Proposes the wiring lines of a program, as far as its compiled code shows them. */
final class WiringInCode {

    private static final String ROUTES = "io.doudou.http.Routes";

    private final Map<String, Section> sections;
    private final Set<WiringLine> lines = new HashSet<>();
    private final EventsInCode events;

    private WiringInCode(Map<String, Section> sections) {
        this.sections = sections;
        this.events = new EventsInCode(sections);
    }

    /**
     * @param sections those of the modules, by the names of their types
     */
    static Set<WiringLine> read(List<Path> modules, Map<String, Section> sections)
            throws IOException {
        var reader = new WiringInCode(sections);
        for (var module : modules) {
            new CallsInCode(reader::read).read(module);
        }
        reader.lines.addAll(reader.events.lines());
        return reader.lines;
    }

    private Value read(Call call) {
        if (call.result().equals(ROUTES)) {
            return readRoutes(call);
        }
        if (call.owner().endsWith("Client") && call.name().equals("of")) {
            section(call, "Client").ifPresent(it -> lines.add(Kind.CALLS.of(it.name())));
        } else if (call.name().equals("client") && call.owner().startsWith("io.doudou.")) {
            lines.add(Kind.CALLS.of(name(call.operand(1))));
        } else if (call.is("io.doudou.gateway.Gateway", "on")) {
            lines.add(Part.GATEWAY.line());
        } else if (call.is("io.doudou.security.TokenSigner", "of")) {
            lines.add(Part.ISSUER.line());
        } else if (call.is("io.doudou.data.outbox.Outbox", "of")) {
            lines.add(Part.OUTBOX.line());
        }
        return events.read(call);
    }

    /** Routes stand for the name of their interface, and so does each copy of them. */
    private Value readRoutes(Call call) {
        if (call.name().equals("of")) {
            return serve(call);
        }
        if (call.is(ROUTES, "named")) {
            lines.add(Kind.SERVES.of(name(call.operand(1))));
        } else if (call.is(ROUTES, "asPublic")) {
            publishInCode(call);
        }
        return call.owner().equals(ROUTES) ? call.operand(0) : Value.UNKNOWN;
    }

    private Value serve(Call call) {
        var section = section(call, "Routes");
        if (section.isEmpty()) {
            lines.add(Kind.SERVES.of(ANY));
            if (call.owner().equals(ROUTES)) {
                lines.add(Kind.SERVES.of(name(call.operand(0))));
            }
            return Value.UNKNOWN;
        }
        lines.add(Kind.SERVES.of(section.get().name(), section.get().javaName()));
        publish(section.get(), method -> method.has(Attribute.PUBLIC));
        return new Value("", Set.of(section.get().javaName()));
    }

    /** Handles {@code asPublic()} for all routes, and {@code asPublic(name)} for one. */
    private void publishInCode(Call call) {
        Predicate<Block> isMeant =
                method ->
                        call.operands().size() == 1
                                || method.name().equalsIgnoreCase(call.operand(1).text());
        var section =
                call.operand(0).names().stream()
                        .map(sections::get)
                        .filter(Objects::nonNull)
                        .filter(it -> it.operations().stream().anyMatch(isMeant))
                        .findFirst();
        section.ifPresentOrElse(it -> publish(it, isMeant), () -> lines.add(Kind.SERVES.of(ANY)));
    }

    private void publish(Section section, Predicate<Block> isPublic) {
        section.operations().stream()
                .filter(isPublic.and(method -> method.has(Attribute.ROUTE)))
                .map(method -> WiringLine.pattern(method.get(Attribute.ROUTE)))
                .forEach(pattern -> lines.add(Kind.PUBLIC.of(section.name(), pattern)));
    }

    private Optional<Section> section(Call generated, String suffix) {
        return Optional.ofNullable(sections.get(generated.owner().replaceFirst(suffix + "$", "")));
    }

    private static String name(Value value) {
        return value.isText() ? value.text() : ANY;
    }
}
