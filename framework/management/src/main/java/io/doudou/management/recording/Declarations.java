package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * What the program declares before it starts, and which of its services each declaration belongs
 * to. Thread-safe.
 *
 * <p>Clients, subscriptions and jobs are added to the application, not to a service. With several
 * services, a subscription belongs to the one that its queue is named after, or else to the
 * program. A job or an edge without traffic belongs to the one that the same method adds: the
 * innermost method of its call stack that is also on the stack of a call of {@code serve}. If that
 * method adds several, it belongs to the program as a whole.
 */
final class Declarations {

    private static final int DECLARATIONS_MAX = 1024;
    private static final int FRAMES_MAX = 64;

    /** The service that each gateway has. */
    private static final String GATEWAY = "gateway";

    private static final List<String> FRAMEWORK =
            List.of("java.", "jdk.", Declarations.class.getName());

    // Guarded by this.
    private final Map<String, Set<String>> servicesByMethod = new HashMap<>();
    private final Set<String> services = new LinkedHashSet<>();
    private final List<Declared> declared = new ArrayList<>();
    private String mainClass = "program";
    private String configuredName = "";

    private volatile @Nullable String program;

    /**
     * An edge that the code declares.
     *
     * @param target the service, topic or database at its other end
     */
    record Declared(Span.Kind kind, Owner owner, String target) {}

    /** The service that a declaration belongs to, which is certain once the program has started. */
    final class Owner {

        private final Optional<String> queue;
        private final List<String> methods;
        private volatile @Nullable String service;

        private Owner(Optional<String> queue, List<String> methods) {
            this.queue = queue;
            this.methods = methods;
        }

        String service() {
            var known = service;
            if (known == null) {
                var isStarted = program != null;
                known = serviceOf(queue, methods);
                service = isStarted ? known : null;
            }
            return known;
        }
    }

    synchronized void addService(String name) {
        services.add(name);
        for (var method : stack()) {
            servicesByMethod.computeIfAbsent(method, _ -> new HashSet<>()).add(name);
        }
    }

    /** Later clients and publishers may be created for each request; their traffic shows them. */
    void addBeforeStart(Span.Kind kind, String target) {
        if (program == null) {
            add(kind, owner(), target);
        }
    }

    synchronized void add(Span.Kind kind, Owner owner, String target) {
        if (declared.size() < DECLARATIONS_MAX) {
            declared.add(new Declared(kind, owner, Texts.name(target)));
        }
    }

    /** The owner of a subscription. */
    Owner ownerOf(Optional<String> queue) {
        return new Owner(queue, List.of());
    }

    /** The owner of a declaration that this thread is making. */
    Owner owner() {
        return new Owner(Optional.empty(), stack());
    }

    synchronized void start(String name) {
        configuredName = name;
        stack();
        program = program();
    }

    synchronized List<Declared> all() {
        return List.copyOf(declared);
    }

    /** The name for work that belongs to no particular service. */
    String program() {
        var known = program;
        return known != null ? known : programSoFar();
    }

    /** The owner of the routes that no service declares, such as those that a gateway forwards. */
    synchronized String forwarder() {
        return services.contains(GATEWAY) ? registered(GATEWAY) : program();
    }

    private synchronized String programSoFar() {
        if (!configuredName.isEmpty()) {
            return configuredName;
        }
        if (services.contains(GATEWAY)) {
            return GATEWAY;
        }
        return services.size() == 1 ? services.iterator().next() : mainClass;
    }

    /** The name under which a service of this program is registered; any other stays as it is. */
    synchronized String registered(String service) {
        return services.size() == 1 && services.contains(service) ? program() : service;
    }

    private synchronized String serviceOf(Optional<String> queue, List<String> methods) {
        if (queue.isPresent() && services.contains(queue.get())) {
            return registered(queue.get());
        }
        var named =
                queue.stream()
                        .flatMap(name ->
                                services.stream().filter(each -> stem(each).equals(stem(name))))
                        .toList();
        if (named.size() == 1) {
            return registered(named.getFirst());
        }
        return methods.stream()
                .map(servicesByMethod::get)
                .filter(Objects::nonNull)
                .findFirst()
                .filter(added -> added.size() == 1)
                .map(added -> registered(added.iterator().next()))
                .orElseGet(this::program);
    }

    /** The same for the queue {@code members} and the service {@code membersvc}. */
    private static String stem(String name) {
        return name.replaceFirst("s?(svc)?$", "");
    }

    /** The methods that this thread is in, the innermost first. Also notes the main class. */
    private synchronized List<String> stack() {
        var frames = StackWalker.getInstance().walk(all -> all.limit(FRAMES_MAX).toList());
        frames.stream()
                .filter(frame -> frame.getMethodName().equals("main"))
                .findFirst()
                .ifPresent(frame -> mainClass = simpleName(frame.getClassName()));
        return frames.stream()
                .filter(frame -> FRAMEWORK.stream().noneMatch(frame.getClassName()::startsWith))
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .toList();
    }

    private static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }
}
