package io.doudou.option;

import io.doudou.api.Internal;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The values of one application's {@linkplain Option#live live} options. A change is checked as a
 * whole, and then replaces all values at once. Thread-safe.
 */
@Internal
public final class LiveSettings {

    private static final String ORIGIN = "the live settings";

    private final Optional<Path> path;
    private final SettingsSource atStart;
    private final Instant started;

    /** Includes the options that the program has not registered. */
    private final Set<Option<?>> used = ConcurrentHashMap.newKeySet();

    private final List<Follower> followers = new CopyOnWriteArrayList<>();
    private final Map<String, Instant> changedAt = new ConcurrentHashMap<>();
    private volatile SettingsSource current;

    // Guarded by this.
    private LiveFile accepted;
    private LiveFile lastRead;
    private final Map<String, String> ofProgram = new HashMap<>();

    /** A part that derives something from live options. */
    @FunctionalInterface
    public interface Follower {
        /**
         * Checks new settings, and returns the action that adopts them.
         *
         * @throws IllegalArgumentException to refuse the whole change
         */
        Runnable prepare(Settings next);
    }

    private LiveSettings(Optional<Path> path, LiveFile file, Instant started) {
        this.path = path;
        this.atStart = SettingsSource.of(ORIGIN, file.texts());
        this.current = atStart;
        this.accepted = file;
        this.lastRead = file;
        this.started = started;
    }

    /**
     * Returns a copy of the settings with live values of its own.
     *
     * @param path of their file or folder; empty if only the program changes them
     * @throws IllegalArgumentException if that cannot be read
     */
    public static Settings addTo(Settings settings, String path, Instant now) {
        var file = path.isBlank() ? Optional.<Path>empty() : Optional.of(Path.of(path.strip()));
        return settings.with(
                new LiveSettings(
                        file, file.isEmpty() ? LiveFile.NONE : LiveFile.read(file.get()), now));
    }

    /**
     * The live values of some settings; ones that never change if they are not those of an
     * application.
     */
    public static LiveSettings of(Settings settings) {
        var own = settings.live();
        return own != null ? own : new LiveSettings(Optional.empty(), LiveFile.NONE, Instant.EPOCH);
    }

    public boolean hasFile() {
        return path.isPresent();
    }

    /** Asks the follower at each later change. */
    public void follow(Follower follower) {
        followers.add(follower);
    }

    /** Since when a live option has had its value. */
    public Instant since(Option<?> option) {
        return changedAt.getOrDefault(option.key(), started);
    }

    void noteUse(Option<?> option) {
        if (!used.contains(option)
                && used.stream().noneMatch(it -> it.key().equals(option.key()))) {
            used.add(option);
        }
    }

    List<SettingsSource> before(List<SettingsSource> others, boolean isCurrent) {
        var first = isCurrent ? current : atStart;
        if (first.texts().isEmpty()) {
            return others;
        }
        var all = new ArrayList<SettingsSource>(others.size() + 1);
        all.add(first);
        all.addAll(others);
        return all;
    }

    /**
     * Gives a live option a value that wins over the file.
     *
     * @throws IllegalArgumentException if the option is not live, or the value is refused
     */
    public synchronized <T> void set(Settings settings, Option<T> option, T value, Instant now) {
        if (!option.isLive()) {
            throw new IllegalArgumentException(
                    option.key()
                            + " is read only at startup: declare it with live(), or pass it by"
                            + " Settings.with");
        }
        option.check(value, "the program");
        var texts = new HashMap<>(current.texts());
        texts.put(option.key(), option.format(value));
        var _ = change(settings, texts, List.of(option), now);
        ofProgram.put(option.key(), option.format(value));
    }

    /**
     * Reads the file, and adopts it if it has changed and is the same as at the last call.
     *
     * @param known returns all options of the application
     * @return the names of the live options that have a new value
     * @throws IllegalArgumentException if it is missing, half written or wrong; all values stay
     */
    public synchronized List<String> update(
            Settings settings, Supplier<List<Option<?>>> known, Instant now) {
        var file = path.orElseThrow();
        var before = lastRead;
        lastRead = LiveFile.read(file);
        if (lastRead.equals(accepted) || !lastRead.equals(before)) {
            return List.of();
        }
        lastRead.requireWhole(accepted, file);
        var texts = new HashMap<>(lastRead.texts());
        texts.putAll(ofProgram);
        var changed = change(settings, texts, withUsed(known.get()), now);
        accepted = lastRead;
        return changed;
    }

    private List<String> change(
            Settings settings, Map<String, String> texts, List<Option<?>> options, Instant now) {
        // As a new process would see them, so that no wrong value waits for the next restart.
        var next =
                settings.with(
                        new LiveSettings(path, new LiveFile(texts, LiveFile.Ending.NOTHING), now));
        var changed = new TreeSet<String>();
        for (var option : options) {
            if (isNamedIn(texts, option) || isNamedIn(current.texts(), option)) {
                var value = next.get(option);
                if (lacksValue(option, texts, next)) {
                    throw new IllegalArgumentException(emptiness(option));
                }
                if (option.isLive() && !value.equals(settings.get(option))) {
                    changed.add(option.key());
                }
            }
        }
        var adoptions = followers.stream().map(it -> it.prepare(next)).toList();
        current = SettingsSource.of(ORIGIN, texts);
        changed.forEach(key -> changedAt.put(key, now));
        adoptions.forEach(Runnable::run);
        return List.copyOf(changed);
    }

    /** A template that lacks a key leaves it empty, which must not bring the default back. */
    private static <T> boolean lacksValue(
            Option<T> option, Map<String, String> texts, Settings next) {
        var text = texts.get(option.key());
        return text != null && text.isBlank() && !option.format(next.get(option)).isBlank();
    }

    private static String emptiness(Option<?> option) {
        return "%s is empty in %s: give it a value, or remove it".formatted(option.key(), ORIGIN);
    }

    private static boolean isNamedIn(Map<String, String> texts, Option<?> option) {
        return Settings.acceptedNames(option).stream().anyMatch(texts::containsKey);
    }

    private List<Option<?>> withUsed(List<Option<?>> known) {
        return Stream.concat(known.stream(), used.stream()).toList();
    }

    /** One sentence for each change of the file since startup that has had no effect. */
    public List<String> ignoredChanges(Supplier<List<Option<?>>> known) {
        var texts = current.texts();
        if (texts.equals(atStart.texts())) {
            return List.of();
        }
        var isLive = new HashMap<String, Boolean>();
        withUsed(known.get())
                .forEach(option ->
                        Settings.acceptedNames(option)
                                .forEach(name ->
                                        isLive.merge(name, option.isLive(), Boolean::logicalOr)));
        return Stream.concat(texts.keySet().stream(), atStart.texts().keySet().stream())
                .filter(name -> !Objects.equals(texts.get(name), atStart.texts().get(name)))
                .filter(name ->
                        isLive.containsKey(name) ? !isLive.get(name) : texts.containsKey(name))
                .distinct()
                .sorted()
                .map(name ->
                        isLive.containsKey(name)
                                ? name + " has changed, but needs a restart"
                                : unknown(name, isLive.keySet()))
                .toList();
    }

    /**
     * @throws IllegalArgumentException if the file had an empty value at startup, whose default
     *     might turn a feature on
     */
    public void requireValuesAtStart(Settings settings, List<Option<?>> known) {
        for (var option : withUsed(known)) {
            if (lacksValue(option, atStart.texts(), settings)) {
                throw new IllegalArgumentException(emptiness(option));
            }
        }
    }

    /**
     * The mistakes that the file had at startup, one sentence for each name: it resembles that of
     * an option, or its value is empty.
     */
    public Map<String, String> mistakesAtStart(Settings settings, List<Option<?>> known) {
        var options = withUsed(known);
        var names = options.stream().flatMap(it -> Settings.acceptedNames(it).stream()).toList();
        var mistakes = new TreeMap<String, String>();
        for (var name : atStart.texts().keySet()) {
            if (!names.contains(name) && NearestName.of(name, names).isPresent()) {
                mistakes.put(name, unknown(name, names));
            }
        }
        for (var option : options) {
            if (lacksValue(option, atStart.texts(), settings)) {
                mistakes.put(option.key(), emptiness(option) + "; its default applies");
            }
        }
        return mistakes;
    }

    /** Whether the file still has the text for this name that it had at startup. */
    public boolean isUnchanged(String name) {
        return Objects.equals(current.texts().get(name), atStart.texts().get(name));
    }

    private static String unknown(String name, Collection<String> known) {
        return name + " is not a setting of this program" + NearestName.hint(name, known);
    }
}
