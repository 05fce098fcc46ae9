package io.doudou.wiring;

import io.doudou.option.Settings;
import io.doudou.system.QueueOfTopic;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.SystemProgram.Trait;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the model of a system into the settings of its programs. {@code doudou run}, {@code
 * TestSystem} and {@code svc deploy} all ask here, and differ only in their {@link Place} and their
 * keys.
 */
public record Wiring(SystemModel model, SystemKeys keys) {

    /** The setting with which the nodes of all services show each other in one console. */
    public static final String CONSOLE_KEY = "GDD_MANAGE_KEY";

    /** The variable from which OpenTelemetry takes the names of service, version and node. */
    public static final String TRACE_NAMES = "OTEL_RESOURCE_ATTRIBUTES";

    /** The lists to which the user's entries are added. */
    public static final List<String> LISTS =
            List.of(
                    SystemOptions.CALLERS.key(),
                    SystemOptions.QUEUES.key(),
                    SystemOptions.SERVICES.key());

    /**
     * Where a program runs.
     *
     * @param version of the program
     * @param node the name of this process
     * @param hostNames the DNS names of the system's programs; none if they use no TLS
     * @param hasConsoleLogin whether its management pages have a password or a role
     * @param isChosen whether the user has set a variable
     */
    public record Place(
            String version,
            String node,
            List<String> hostNames,
            boolean hasConsoleLogin,
            Predicate<String> isChosen) {}

    /**
     * The variables of a program, without those that the user has set, unless they are {@link
     * #LISTS}.
     */
    public Map<String, String> of(SystemProgram program, Place place) {
        var variables = ofRelations(List.of(program));
        variables.putAll(identityOf(program));
        variables.putAll(program.has(Trait.GATEWAY) ? ofGateway() : ofService());
        if (program.has(Trait.CHECKS_WIRING)) {
            variables.put(SystemOptions.WIRING.key(), WiredLinks.of(program).text());
        }
        variables.put(SystemOptions.TLS_NAMES.key(), String.join(",", place.hostNames()));
        variables.put(CONSOLE_KEY, place.hasConsoleLogin() ? keys.secret("console") : "");
        variables.put(
                TRACE_NAMES,
                "service.namespace=%s,service.name=%s,service.version=%s,service.instance.id=%s"
                        .formatted(model.name(), program.name(), place.version(), place.node()));
        variables.values().removeIf(String::isEmpty);
        variables.keySet().removeIf(name -> !LISTS.contains(name) && place.isChosen().test(name));
        return variables;
    }

    /**
     * The variables to put before the user's settings. Each list has the user's entries too; any
     * other variable is left out if the user has set it.
     */
    public static Map<String, String> joined(Map<String, String> derived, Settings own) {
        var variables = new TreeMap<>(derived);
        variables.keySet().removeIf(name -> !LISTS.contains(name) && own.text(name).isPresent());
        variables.replaceAll(
                (name, value) -> own.text(name).map(it -> joined(name, value, it)).orElse(value));
        return variables;
    }

    /** A key of the user's replaces the derived key of the same caller. */
    private static String joined(String name, String derived, String own) {
        var entries =
                Stream.of(own.split(",")).map(String::strip).filter(it -> !it.isEmpty()).toList();
        UnaryOperator<String> subject =
                entry ->
                        name.equals(SystemOptions.CALLERS.key())
                                ? entry.replaceFirst(":.*", "")
                                : entry;
        var decided = entries.stream().map(subject).toList();
        var rest =
                Stream.of(derived.split(","))
                        .filter(it -> !it.isEmpty() && !decided.contains(subject.apply(it)));
        return Stream.concat(rest, entries.stream()).collect(Collectors.joining(","));
    }

    /**
     * The variables that fit each of the programs, for code that cannot tell yet which it starts.
     */
    public Map<String, String> ofAnyProgram() {
        var variables = ofRelations(model.programs());
        variables.values().removeIf(String::isEmpty);
        return variables;
    }

    /** What a program's variables take from the model, as a text that is the same for any keys. */
    public String withoutKeys(SystemProgram program) {
        var variables = ofRelations(List.of(program));
        variables.putAll(identityOf(program));
        if (program.has(Trait.GATEWAY)) {
            variables.put(SystemOptions.SERVICES.key(), services());
        }
        return variables.toString().replaceAll(":[\\w+/=]+", "");
    }

    private Map<String, String> ofRelations(List<SystemProgram> programs) {
        var queues =
                programs.stream()
                        .filter(it -> it.has(Trait.KEEPS_EVENTS))
                        .flatMap(publisher ->
                                model.programs().stream().flatMap(publisher::queuesAt));
        var callers =
                programs.stream()
                        .flatMap(it -> it.admits().stream())
                        .filter(name -> model.program(name).isPresent());
        return new TreeMap<>(
                Map.of(
                        SystemOptions.QUEUES.key(), list(queues.map(QueueOfTopic::entry)),
                        SystemOptions.CALLERS.key(),
                                list(callers.map(name -> name + ":" + keys.publicKey(name)))));
    }

    /** The variable with a program's private key; none unless a method admits the program. */
    public Map<String, String> identityOf(SystemProgram program) {
        var name = program.name();
        return model.programs().stream().anyMatch(it -> it.admits().contains(name))
                ? Map.of(SystemOptions.IDENTITY.key(), name + ":" + keys.privateKey(name))
                : Map.of();
    }

    /** The variables of a gateway, also of one that is no program of the system. */
    public Map<String, String> ofGateway() {
        var variables = new TreeMap<>(ofService());
        variables.put(SystemOptions.SERVICES.key(), services());
        return variables;
    }

    private String services() {
        return list(model.programs().stream().flatMap(it -> it.services().stream()));
    }

    /** The variables with which a service knows its gateway. */
    public Map<String, String> ofService() {
        return Map.of(SystemOptions.GATEWAY_KEY.key(), keys.secret("gateway"));
    }

    private static String list(Stream<String> entries) {
        return entries.distinct().sorted().collect(Collectors.joining(","));
    }
}
