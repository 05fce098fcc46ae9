package io.doudou.option;

import io.doudou.api.Api;
import io.doudou.option.folder.ProgramFolder;
import io.doudou.option.folder.RelativePaths;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The application's configuration: the values of its options. A component reads each option once,
 * in its constructor, into a final field. Immutable, except for the values of {@linkplain
 * Option#live live} options.
 *
 * <p>The first source with a value wins: the live settings, the command line, the environment,
 * {@code .env.<GDD_ENV>}, {@code .env}, the program, the default. A blank variable ({@code
 * GDD_PORT=}) means the program's value or else the default, whatever files say; only a string or
 * list option takes the empty string as a value.
 *
 * <p>In place of a {@linkplain Option#secret secret}, a source may have {@code NAME_FILE}: the path
 * of a file with the value.
 *
 * <p>Loops instead of streams, because this runs while a program starts, when each lambda takes the
 * JVM longer than all of this work.
 */
@Api
public final class Settings {

    /** Selects the file {@code .env.<name>}, whose settings override those in {@code .env}. */
    public static final Option<String> ENVIRONMENT =
            Option.text("GDD_ENV", "")
                    .where(
                            Settings::isValidEnvironmentName,
                            "at most 64 letters, digits, dashes and underscores");

    private static final int ENVIRONMENT_LENGTH_MAX = 64;

    private static final Settings NONE =
            new Settings(List.of(), Map.of(), List.of(), List.of(), new SecretFiles(Path.of("")));

    private final List<SettingsSource> sources;
    private final Map<String, Object> program;
    private final List<String> unreadable;
    private final List<String> fileWarnings;
    private final SecretFiles files;
    private final @Nullable LiveSettings live;

    private Settings(
            List<SettingsSource> sources,
            Map<String, Object> program,
            List<String> unreadable,
            List<String> fileWarnings,
            SecretFiles files) {
        this(sources, program, unreadable, fileWarnings, files, null);
    }

    private Settings(
            List<SettingsSource> sources,
            Map<String, Object> program,
            List<String> unreadable,
            List<String> fileWarnings,
            SecretFiles files,
            @Nullable LiveSettings live) {
        this.live = live;
        this.sources = List.copyOf(sources);
        this.program = Map.copyOf(program);
        this.unreadable = List.copyOf(unreadable);
        this.fileWarnings = List.copyOf(fileWarnings);
        this.files = files;
    }

    /** Settings without any value: every option has its default. For tests. */
    public static Settings none() {
        return NONE;
    }

    /**
     * Loads the settings from, in order of precedence, the command line, {@code environment},
     * {@code .env.<GDD_ENV>} and {@code .env}. A file that is not in {@code folder} is looked for
     * in the parent folder; a missing file is not an error. In a repository with {@code
     * doudou.defaults} 0.3.0, the files of all folders up to its root are read, and the nearest
     * value wins. With the defaults of 0.5.0, an empty {@code folder} stands for that of the
     * program's module if an IDE has started it elsewhere in the repository.
     *
     * @param arguments {@code --name value}, {@code --name=value}, or {@code --name} for true
     * @throws IllegalArgumentException when an argument or a file cannot be read, saying which
     */
    public static Settings load(String[] arguments, Map<String, String> environment, Path folder) {
        var settings = read(arguments, environment, folder);
        if (!settings.unreadable.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", settings.unreadable));
        }
        return settings;
    }

    /**
     * Takes the settings from the properties of a framework such as Spring Boot, and then from
     * {@code .env} files. {@code gdd.db.url}, {@code gdd.db-url} and {@code gdd.dbUrl} all mean
     * {@code GDD_DB_URL}.
     *
     * @param properties of several that mean the same, the first one counts
     * @throws IllegalArgumentException for a list, or when a file cannot be read
     */
    public static Settings ofProperties(Map<String, String> properties) {
        var variables = PropertyNames.variables(properties);
        var loaded = load(new String[0], variables, Path.of(""));
        var sources = new ArrayList<>(loaded.sources);
        // In the place of the environment, which follows the command line.
        sources.set(1, SettingsSource.of(PropertyNames.ORIGIN, variables));
        return new Settings(sources, Map.of(), List.of(), loaded.fileWarnings, loaded.files);
    }

    /** Whether these settings come from {@link #ofProperties}. */
    public boolean hasProperties() {
        return properties().isPresent();
    }

    private Optional<SettingsSource> properties() {
        for (var source : sources) {
            if (source.origin().equals(PropertyNames.ORIGIN)) {
                return Optional.of(source);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a copy of settings from {@link #ofProperties} in which the flags and variables of
     * {@code doudou run} come first, and the files are those of {@code home}.
     *
     * @throws IllegalArgumentException when a file cannot be read
     */
    public Settings inRun(List<String> arguments, Map<String, String> variables, Path home) {
        var properties = properties().orElseThrow();
        // Words that are no flags are for the other framework.
        var flags = Arguments.read(arguments.toArray(String[]::new), new ArrayList<>());
        var environment = new HashMap<>(properties.texts());
        environment.putAll(variables);
        flags.text(ENVIRONMENT.key()).ifPresent(name -> environment.put(ENVIRONMENT.key(), name));
        var loaded = load(new String[0], environment, home);
        var all =
                new ArrayList<>(
                        List.of(flags, SettingsSource.of("doudou run", variables), properties));
        all.addAll(loaded.sources.subList(2, loaded.sources.size()));
        return new Settings(all, program, List.of(), loaded.fileWarnings, loaded.files);
    }

    /**
     * Like {@link #load}, for a program that shows all mistakes at once: an argument or a file that
     * cannot be read is ignored, and listed in {@link #mistakes}.
     */
    public static Settings read(String[] arguments, Map<String, String> environment, Path folder) {
        var home = folder.toString().isEmpty() ? ProgramFolder.ofSettings() : folder;
        var paths = home.equals(folder) ? null : new RelativePaths(home);
        var unreadable = new ArrayList<String>();
        var sources = new ArrayList<SettingsSource>();
        sources.add(Arguments.read(arguments, unreadable));
        sources.add(SettingsSource.of("the environment", environment));
        var found = new SettingsFiles(home);
        int profileIndex = sources.size();
        sources.addAll(envFiles(".env", found, paths, unreadable));
        var name = environment(sources, unreadable);
        if (!name.isEmpty()) {
            sources.addAll(profileIndex, envFiles(".env." + name, found, paths, unreadable));
        }
        return new Settings(
                sources, Map.of(), unreadable, found.warnings(name), new SecretFiles(home));
    }

    private static String environment(List<SettingsSource> sources, List<String> unreadable) {
        try {
            return new Settings(sources, Map.of(), List.of(), List.of(), NONE.files)
                    .get(ENVIRONMENT);
        } catch (IllegalArgumentException wrong) {
            unreadable.add(String.valueOf(wrong.getMessage()));
            return "";
        }
    }

    private static List<SettingsSource> envFiles(
            String name,
            SettingsFiles found,
            @Nullable RelativePaths paths,
            List<String> unreadable) {
        var sources = new ArrayList<SettingsSource>();
        for (var file : found.named(name)) {
            try {
                var variables = EnvFile.read(file);
                sources.add(
                        SettingsSource.of(
                                found.label(file),
                                paths == null ? variables : paths.resolve(variables)));
            } catch (IllegalArgumentException wrong) {
                unreadable.add(String.valueOf(wrong.getMessage()));
            }
        }
        return sources;
    }

    /** The files that were found above the folder, such as {@code ../.env}. */
    public List<String> filesAbove() {
        var above = new ArrayList<String>();
        for (var source : sources) {
            if (source.origin().startsWith("../")) {
                above.add(source.origin());
            }
        }
        return above;
    }

    /**
     * Returns a copy with this value, which the command line, environment and files override.
     *
     * @throws IllegalArgumentException naming the option, the value and the rule it breaks
     */
    public <T> Settings with(Option<T> option, T value) {
        option.check(value, "the program");
        var more = new TreeMap<>(program);
        more.put(option.key(), value);
        return new Settings(sources, more, unreadable, fileWarnings, files, live);
    }

    /** Returns a copy that reads the files of secrets again, to follow one that is rotated. */
    public Settings withCurrentSecrets() {
        return new Settings(sources, program, unreadable, fileWarnings, files.unread(), live);
    }

    Settings reservingFlags(List<Option<?>> options) {
        var owners = new HashMap<String, String>();
        for (var option : options) {
            owners.put(option.flagName(), option.key());
        }
        var all = new ArrayList<SettingsSource>();
        for (var each : sources) {
            all.add(
                    each.isCommandLine()
                            ? new SettingsSource(each.origin(), each.texts(), true, owners)
                            : each);
        }
        return new Settings(all, program, unreadable, fileWarnings, files, live);
    }

    Settings with(LiveSettings values) {
        return new Settings(sources, program, unreadable, fileWarnings, files, values);
    }

    @Nullable LiveSettings live() {
        return live;
    }

    /**
     * All sources in their order, with the live settings as they are now, or as they were at
     * startup.
     */
    private List<SettingsSource> sources(boolean isCurrent) {
        return live == null ? sources : live.before(sources, isCurrent);
    }

    /**
     * The value of an option.
     *
     * @throws IllegalArgumentException naming the option, the value and the rule it breaks
     */
    public <T> T get(Option<T> option) {
        if (live != null && option.isLive()) {
            live.noteUse(option);
        }
        var chosen = chosen(option);
        if (chosen.isPresent()) {
            var found = chosen.get();
            var text = found.isPath() ? files.value(found.text(), found.origin()) : found.text();
            return option.parse(text, found.origin());
        }
        @SuppressWarnings("unchecked") // Safe: with() stored it for an option with this key.
        var value = (T) program.get(option.key());
        return value == null ? option.fallback() : value;
    }

    /**
     * The value of an option; if it is not set, that of a more general option, if that is set.
     *
     * @throws IllegalArgumentException naming the option, the value and the rule it breaks
     */
    public <T> T get(Option<T> option, Option<T> general) {
        return get(has(option) || !has(general) ? option : general);
    }

    /** Whether an option is set. */
    public boolean has(Option<?> option) {
        return chosen(option).isPresent() || program.containsKey(option.key());
    }

    /** The text of any variable, whether or not it is an option: {@code USERSVC}. */
    public Optional<String> text(String name) {
        var found = find(sources(false), List.of(name), false);
        if (found.isPresent()) {
            return Optional.of(found.get().text());
        }
        var value = program.get(name);
        return value == null ? Optional.empty() : Optional.of(value.toString());
    }

    /** Whether any source or the program sets a name with this prefix, such as {@code GDD_MEM_}. */
    public boolean hasNameStarting(String prefix) {
        for (var source : sources(false)) {
            if (anyStarts(
                    source.texts().keySet(),
                    source.isCommandLine() ? Option.flagName(prefix) : prefix)) {
                return true;
            }
        }
        return anyStarts(program.keySet(), prefix);
    }

    private static boolean anyStarts(Set<String> names, String prefix) {
        for (var name : names) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a variable with this suffix is set, such as {@code PETSTORE_LOGIN}. */
    public boolean hasNameEnding(String end) {
        return program.keySet().stream().anyMatch(key -> key.endsWith(end))
                || sources(false).stream()
                        .anyMatch(each ->
                                each.texts().keySet().stream()
                                        .anyMatch(key ->
                                                key.endsWith(end)
                                                        || key.endsWith(end + SecretFiles.SUFFIX)));
    }

    /**
     * Mistakes that prevent a start: one sentence for each argument or file that cannot be read,
     * for each value that breaks its rule, and for each unknown flag on the command line, unless it
     * is the address of a service ({@code --usersvc http://10.0.0.7:6060}).
     */
    public List<String> mistakes(List<Option<?>> known) {
        var mistakes = new ArrayList<>(unreadable);
        var flags = new ArrayList<String>();
        for (var option : known) {
            for (var name : acceptedNames(option)) {
                flags.add("--" + Option.flagName(name));
            }
        }
        for (var name : names(true)) {
            var flag = "--" + name;
            if (!flags.contains(flag)
                    && !name.equals(ENVIRONMENT.flagName())
                    && !isAddress(sources.getFirst().texts().get(name))) {
                mistakes.add(flag + " is not a setting" + NearestName.hint(flag, flags));
            }
        }
        for (var option : withLoginsInFiles(known)) {
            try {
                get(option);
            } catch (IllegalArgumentException wrong) {
                var sentence = String.valueOf(wrong.getMessage());
                if (!unreadable.contains(sentence)) {
                    mistakes.add(sentence);
                }
            }
        }
        return mistakes;
    }

    /**
     * The login of a service, such as {@code PETSTORE_LOGIN}, is a secret that no option declares.
     */
    private List<Option<?>> withLoginsInFiles(List<Option<?>> known) {
        var all = new ArrayList<>(known);
        for (var name : names(false)) {
            if (name.endsWith("_LOGIN" + SecretFiles.SUFFIX)
                    && known.stream().noneMatch(option -> option.key().equals(name))) {
                all.add(Option.text(name.substring(0, name.lastIndexOf('_')), "").secret());
            }
        }
        return all;
    }

    private static boolean isAddress(@Nullable String text) {
        return text != null && text.matches("(http|https|mucp|mucps|grpc|grpcs|ws|wss)://.*");
    }

    /**
     * Warnings for the operator: one sentence for each set {@code GDD_} name that is not a known
     * option, with the nearest known name, for each file above the folder whose values are lost,
     * for each secret that is set beside its file, and for each such file that ends in a space.
     */
    public List<String> warnings(List<Option<?>> known) {
        var keys = new ArrayList<String>();
        var aliases = new ArrayList<String>();
        for (var option : known) {
            keys.add(option.key());
            aliases.addAll(acceptedNames(option));
        }
        var warnings = new ArrayList<>(fileWarnings);
        for (var name : names(false)) {
            if (name.startsWith("GDD_")
                    && !keys.contains(name)
                    && !aliases.contains(name)
                    && !name.equals(ENVIRONMENT.key())) {
                warnings.add(name + " is not a setting" + NearestName.hint(name, keys));
            }
        }
        for (var option : known) {
            if (SecretFiles.mayHold(option) && hidesFile(option)) {
                warnings.add(
                        "%1$s_FILE is not read, because %1$s is set too".formatted(option.key()));
            } else if (hasUnreadFile(option)
                    && !aliases.contains(option.key() + SecretFiles.SUFFIX)) {
                warnings.add(
                        "%1$s_FILE is not read, because %1$s is no secret; mark its option with secret()"
                                .formatted(option.key()));
            }
        }
        withLoginsInFiles(known).forEach(option -> finalSpace(option).ifPresent(warnings::add));
        return warnings;
    }

    /** On Windows, {@code echo secret > file} also writes the space before the {@code >}. */
    private Optional<String> finalSpace(Option<?> option) {
        return chosen(option)
                .filter(found -> found.isPath() && files.endsInSpace(found.text(), found.origin()))
                .map(found ->
                        found.origin()
                                + " names a file whose text ends in a space, which counts"
                                + " as part of the value; if it is not, remove it");
    }

    /** For a name with {@code GDD_}, the warning of unknown names says so. */
    private boolean hasUnreadFile(Option<?> option) {
        return !option.key().startsWith("GDD_")
                && !SecretFiles.mayHold(option)
                && !text(option.key() + SecretFiles.SUFFIX).orElse("").isBlank();
    }

    private boolean hidesFile(Option<?> option) {
        var chosen = chosen(option);
        return chosen.isPresent()
                && !chosen.get().isPath()
                && !text(option.key() + SecretFiles.SUFFIX).orElse("").isBlank();
    }

    /** The known options with their values, sorted by key; secrets are masked. */
    public List<Setting> list(List<Option<?>> known) {
        return known.stream()
                .map(this::setting)
                .sorted(Comparator.comparing(Setting::key))
                .toList();
    }

    private <T> Setting setting(Option<T> option) {
        var origin =
                chosen(option)
                        .map(Found::origin)
                        .orElse(program.containsKey(option.key()) ? "the program" : "the default");
        return new Setting(
                option.key(),
                option.show(get(option)),
                origin,
                option.rule(),
                option.show(option.fallback()));
    }

    /** The value that the operator set; a blank one counts as unset, except for string options. */
    private Optional<Found> chosen(Option<?> option) {
        var found = find(sources(option.isLive()), keys(option), SecretFiles.mayHold(option));
        var isSet = found.isPresent() && (option.isText() || !found.get().text().isBlank());
        return isSet ? found : Optional.empty();
    }

    /**
     * Searches each source for the key, then for its aliases. A file fills in for a blank value.
     */
    private static Optional<Found> find(
            List<SettingsSource> sources, List<String> keys, boolean mayBeInFile) {
        for (var source : sources) {
            for (var key : keys) {
                var text = source.text(key);
                var path = mayBeInFile ? source.text(key + SecretFiles.SUFFIX).orElse("") : "";
                if (!path.isBlank() && text.orElse("").isBlank()) {
                    var origin = key + SecretFiles.SUFFIX + " in " + source.origin();
                    return Optional.of(new Found(path.strip(), origin, true));
                }
                if (text.isPresent()) {
                    return Optional.of(new Found(text.get(), source.origin(), false));
                }
            }
        }
        return Optional.empty();
    }

    static List<String> acceptedNames(Option<?> option) {
        var names = keys(option);
        if (SecretFiles.mayHold(option)) {
            for (var key : keys(option)) {
                names.add(key + SecretFiles.SUFFIX);
            }
        }
        return names;
    }

    private static List<String> keys(Option<?> option) {
        var keys = new ArrayList<>(option.otherKeys());
        keys.addFirst(option.key());
        return keys;
    }

    private static boolean isValidEnvironmentName(String name) {
        return name.length() <= ENVIRONMENT_LENGTH_MAX && name.matches("[A-Za-z0-9_-]*");
    }

    Set<String> names(boolean onCommandLine) {
        var names = new TreeSet<String>();
        for (var source : sources(false)) {
            if (source.isCommandLine() == onCommandLine) {
                names.addAll(source.texts().keySet());
            }
        }
        return names;
    }

    /** A value, or the path of the file that has it. */
    private record Found(String text, String origin, boolean isPath) {}
}
