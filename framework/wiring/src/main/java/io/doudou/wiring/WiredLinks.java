package io.doudou.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.option.Settings;
import io.doudou.system.QueueOfTopic;
import io.doudou.system.SystemOptions;
import io.doudou.wiring.SystemProgram.Trait;

import java.net.URLEncoder;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The services, calls, publishers and subscriptions for which a system has wired one program. The
 * program compares them with those that it really has.
 *
 * @param entries those of {@link SystemOptions#WIRING}
 */
public record WiredLinks(Set<String> entries) {

    private static final String SERVES = "serves";
    private static final String PUBLIC = "public";
    private static final String CALLS = "calls";
    private static final String PUBLISHES = "publishes";
    private static final String RECEIVES = "receives";
    private static final String ANY = "*";

    public static WiredLinks of(SystemProgram program) {
        var entries = new TreeSet<String>();
        program.services().forEach(it -> entries.add(entry(SERVES, it)));
        program.calls().forEach(it -> entries.add(entry(CALLS, it)));
        program.events().published().forEach(it -> entries.add(entry(PUBLISHES, it)));
        program.events().received().forEach(it -> entries.add(entry(RECEIVES, it)));
        program.events().queues().forEach(it -> entries.add(entry(it)));
        if (!program.routes().isEmpty() || program.has(Trait.UNKNOWN_ROUTES)) {
            entries.add(PUBLIC);
        }
        if (program.has(Trait.UNKNOWN_ROUTES)) {
            entries.add(entry(SERVES, ANY));
        }
        if (program.has(Trait.UNKNOWN_CALLS)) {
            entries.add(entry(CALLS, ANY));
        }
        if (program.has(Trait.UNKNOWN_TOPICS)) {
            entries.add(entry(PUBLISHES, ANY));
        }
        if (program.has(Trait.UNKNOWN_QUEUES)) {
            entries.add(entry(RECEIVES, ANY));
        }
        return new WiredLinks(entries);
    }

    public static WiredLinks in(Settings settings) {
        return new WiredLinks(Set.copyOf(SystemOptions.entries(settings, SystemOptions.WIRING)));
    }

    public boolean serves(String service) {
        return has(SERVES, service);
    }

    /** Whether the gateway may reach the program. */
    public boolean hasPublicRoutes() {
        return entries.contains(PUBLIC);
    }

    /** A call of one of the program's own services needs no wiring. */
    public boolean calls(String service) {
        return has(CALLS, service) || entries.contains(entry(SERVES, service));
    }

    public boolean publishes(String topic) {
        return has(PUBLISHES, topic);
    }

    public boolean receives(String topic, Optional<String> queue) {
        return queue.isEmpty()
                ? has(RECEIVES, topic)
                : entries.contains(entry(new QueueOfTopic(topic, queue.get())))
                        || entries.contains(entry(RECEIVES, ANY));
    }

    /** The value of the setting, which is never empty. */
    String text() {
        return entries.isEmpty() ? "none" : String.join(",", new TreeSet<>(entries));
    }

    private boolean has(String kind, String name) {
        return entries.contains(entry(kind, name)) || entries.contains(entry(kind, ANY));
    }

    private static String entry(QueueOfTopic queue) {
        return RECEIVES + "=" + queue.entry();
    }

    private static String entry(String kind, String name) {
        return kind + "=" + URLEncoder.encode(name, UTF_8);
    }
}
