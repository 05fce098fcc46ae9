package io.doudou.http.language;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Finds and caches the files of the bundle {@code ValidationMessages}. Thread-safe. */
public final class MessageBundles {

    private static final Logger LOG = System.getLogger(MessageBundles.class.getName());
    private static final String BUNDLE = "/ValidationMessages";

    /** How many languages of a caller are tried, because each means a search for files. */
    private static final int LANGUAGES_MAX = 8;

    private static final int BUNDLES_MAX = 1000;

    private final Function<String, @Nullable InputStream> resources;
    private final boolean endsAtEnglish;
    private final Map<String, Optional<Properties>> bundles = new ConcurrentHashMap<>();

    /**
     * @param resources opens a file of the service, or gives null
     * @param endsAtEnglish whether languages after English are ignored, because all texts exist in
     *     English
     */
    public MessageBundles(
            Function<String, @Nullable InputStream> resources, boolean endsAtEnglish) {
        this.resources = resources;
        this.endsAtEnglish = endsAtEnglish;
    }

    /**
     * The files for the caller's languages in their order, then that without a language.
     *
     * @param accepted the header {@code Accept-Language}; empty if there is none
     */
    public List<Properties> of(String accepted) {
        var found = new ArrayList<Properties>();
        for (var locale : languages(accepted)) {
            if (!locale.getCountry().isEmpty()) {
                bundle("_" + locale.getLanguage() + "_" + locale.getCountry())
                        .ifPresent(found::add);
            }
            if (!locale.getLanguage().isEmpty()) {
                bundle("_" + locale.getLanguage()).ifPresent(found::add);
            }
            if (endsAtEnglish && locale.getLanguage().equals("en")) {
                break;
            }
        }
        bundle("").ifPresent(found::add);
        return found;
    }

    private static List<Locale> languages(String accepted) {
        try {
            return accepted.isEmpty()
                    ? List.of()
                    : Locale.LanguageRange.parse(accepted).stream()
                            .filter(range -> range.getWeight() > 0)
                            .map(range -> Locale.forLanguageTag(range.getRange()))
                            .limit(LANGUAGES_MAX)
                            .toList();
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return List.of();
        }
    }

    private Optional<Properties> bundle(String suffix) {
        var bundle = bundles.get(suffix);
        if (bundle == null) {
            if (bundles.size() >= BUNDLES_MAX) {
                bundles.values().removeIf(Optional::isEmpty);
            }
            bundle = read(BUNDLE + suffix + ".properties");
            bundles.put(suffix, bundle);
        }
        return bundle;
    }

    /** A broken file must not replace the error that it should translate. */
    private Optional<Properties> read(String file) {
        try (var in = resources.apply(file)) {
            if (in == null) {
                return Optional.empty();
            }
            var texts = new Properties();
            texts.load(new StringReader(text(in.readAllBytes())));
            // Tools for translators write an empty text for each key that is not done yet.
            texts.values().removeIf(text -> text.toString().isBlank());
            return Optional.of(texts);
        } catch (IOException | IllegalArgumentException unreadable) {
            LOG.log(
                    Level.WARNING,
                    "{0} cannot be read, so its texts are not used: {1}",
                    file.substring(1),
                    unreadable);
            return Optional.of(new Properties());
        }
    }

    /**
     * Older tools save properties as Latin-1 or its superset, and Windows may add a byte order
     * mark.
     */
    private static String text(byte[] bytes) {
        if (bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe && (bytes[1] & 0xfe) == 0xfe) {
            return new String(bytes, StandardCharsets.UTF_16);
        }
        try {
            var text =
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException other) {
            return new String(bytes, Charset.forName("windows-1252"));
        }
    }
}
